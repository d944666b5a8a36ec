# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: quorum-lost
title: Two of three members are killed for 30 s; the lnd leader's member stays
lndVersion: 0.21.2
nodes: 2
etcdMembers: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - moveLeader: etcd-3
  - after: 3s
    kill: etcd-2
  - kill: etcd-3
  - after: 4s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 26s
    start: etcd-2
  - start: etcd-3
  - after: 70s
expect:
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
  - order:
      - { kind: leadershipLost, node: lnd-1 }
      - { kind: exited, node: lnd-1, code: 0 }
      - { kind: state, node: lnd-2, state: SERVER_ACTIVE }
      - { kind: leadershipLost, node: lnd-2 }
      - { kind: exited, node: lnd-2, code: 0 }
  - state: { lnd-1: down, lnd-2: down }
