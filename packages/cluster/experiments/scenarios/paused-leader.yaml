# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: paused-leader
title: A leader that is paused longer than its TTL (SIGSTOP, SIGCONT) still serves next to the new one
about: >
  lnd does not watch its session. A process that was stopped while its lease ran out continues as if nothing had happened,
  until its next health check asks etcd who leads.
nodes: 2
ttl: 3s
healthCheck: { interval: 8s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - pause: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - resume: lnd-1
  - await: { kind: exited, node: lnd-1 }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: paused, node: lnd-1 }
    within: [1s, 4s]
  - order:
      - { kind: elected, node: lnd-2 }
      - { kind: resumed, node: lnd-1 }
      - { kind: leadershipLost, node: lnd-1 }
      - { kind: exited, node: lnd-1 }
  - { window: overlap, nodes: [lnd-1, lnd-2], lasts: [0s, 9s] }
  - never: { kind: exited, node: lnd-2 }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
