# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-call-after-outage
title: etcd is down for 30 s while the leader is idle; a client calls 2 s after it is back
lndVersion: 0.21.2
nodes: 1
ttl: 180s
healthCheck: { interval: 180s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    kill: etcd
  - after: 30s
    start: etcd
  - after: 2s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 28s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: OK }
    since: { kind: callSent }
    within: [5s, 25s]
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE }
