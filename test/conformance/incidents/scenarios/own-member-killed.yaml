# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: own-member-killed
title: Three members; the member that the lnd leader uses is killed
lndVersion: 0.21.2
nodes: 2
etcdMembers: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - moveLeader: etcd-3
  - after: 3s
    kill: etcd-1
  - after: 2s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 73s
expect:
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: memberStopped }
    within: [8s, 21s]
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: leadershipLost, node: lnd-1 }
    within: [33s, 37s]
  - { window: overlap, lasts: [36s, 52s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
