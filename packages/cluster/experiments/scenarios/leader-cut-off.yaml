# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: leader-cut-off
title: A leader that is partitioned from etcd keeps serving until its health check, and then hangs in its shutdown
about: >
  The connection stays open but passes no traffic. The lease expires and the next node takes over. The old leader
  notices at its next health check, and then waits for database reads (30 s) and for its resignation (5 s).
  Calls from clients would hold it up for as much as 30 s more.
nodes: 2
ttl: 3s
healthCheck: { interval: 4s, timeout: 2s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: blackhole, link: "lnd-1:etcd" }
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - await: { kind: exited, node: lnd-1 }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: faultInjected }
    within: [1s, 4s]
  - event: { kind: leadershipLost, node: lnd-1 }
    since: { kind: faultInjected }
    within: [2s, 6.5s]
  - event: { kind: exited, node: lnd-1 }
    since: { kind: leadershipLost }
    within: [34.9s, 36s]
  - { window: overlap, nodes: [lnd-1, lnd-2], lasts: [31s, 37s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
