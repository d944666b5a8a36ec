# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-stop-while-starting
title: The successor gets SIGTERM 5 s after its election, 25 ms from etcd
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: latency, link: "lnd-2:etcd", latencyMs: 25 }
  - after: 1s
    terminate: lnd-1
  - after: 5s
    terminate: lnd-2
  - after: 64s
expect:
  - order:
      - { kind: stopping, node: lnd-2 }
      - { kind: elected, node: lnd-3 }
      - { kind: exited, node: lnd-2, code: 1 }
  - never: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
