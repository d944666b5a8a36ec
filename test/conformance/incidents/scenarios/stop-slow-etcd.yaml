# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: stop-slow-etcd
title: etcd is 25 ms away (50 ms round trip); SIGTERM to the leader
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: latency, link: "lnd-1:etcd", latencyMs: 25 }
  - inject: { kind: latency, link: "lnd-2:etcd", latencyMs: 25 }
  - after: 1s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 7s
    terminate: lnd-1
  - after: 67s
expect:
  - event: { kind: elected, node: lnd-2 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 3s]
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: elected, node: lnd-2 }
    within: [25s, 40s]
  - never: { kind: windowOpened, window: overlap }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
