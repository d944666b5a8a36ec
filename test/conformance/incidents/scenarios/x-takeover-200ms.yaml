# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-takeover-200ms
title: SIGTERM to the leader; the standby is 100 ms from etcd in each direction
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: latency, link: "lnd-2:etcd", latencyMs: 100 }
  - after: 1s
    terminate: lnd-1
  - after: 199s
expect:
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: stopping, node: lnd-1 }
    within: [100s, 135s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
