# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: stopped-follower
title: A stopped follower leaves its key, which blocks the nodes behind it until its lease expires
nodes: 3
ttl: 4s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - stop: lnd-2
  - stop: lnd-1
  - await: { kind: state, node: lnd-3, state: SERVER_ACTIVE }
expect:
  - event: { kind: exited, node: lnd-2, code: 1 }
  - event: { kind: exited, node: lnd-1, code: 0 }
  - event: { kind: leaseExpired, node: lnd-2 }
    since: { kind: stopping, node: lnd-2 }
    within: [1.5s, 5s]
  - order:
      - { kind: exited, node: lnd-2 }
      - { kind: resigned, node: lnd-1 }
      - { kind: state, node: lnd-3, state: SERVER_ACTIVE }
  - { window: noLeader, lasts: [5s, 10s] }
  - state: { lnd-3: SERVER_ACTIVE }
