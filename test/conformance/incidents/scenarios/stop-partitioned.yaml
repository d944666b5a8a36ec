# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: stop-partitioned
title: The leader is cut off from etcd, then gets SIGTERM
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: blackhole, link: "lnd-1:etcd" }
  - after: 1s
    terminate: lnd-1
  - after: 4s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 70s
expect:
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: faultInjected }
    within: [7s, 18s]
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: faultInjected }
    within: [33s, 47s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
