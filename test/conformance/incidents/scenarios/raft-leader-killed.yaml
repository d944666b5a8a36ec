# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: raft-leader-killed
title: Three members; etcd's own leader, which the lnd leader does not use, is killed
lndVersion: 0.21.2
nodes: 2
etcdMembers: 3
ttl: 18s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - moveLeader: etcd-3
  - after: 3s
    kill: etcd-3
  - after: 200ms
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 9800ms
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 35s
expect:
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
    times: 2
  - never: { kind: leaseExpired }
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START }
