# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: stopped-leader
title: A stopped leader (SIGTERM) resigns, and the next node is elected at once and serves within seconds
nodes: 2
ttl: 10s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - stop: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
expect:
  - event: { kind: elected, node: lnd-2 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 1s]
  - event: { kind: exited, node: lnd-1, code: 0 }
  - event: { kind: resigned, node: lnd-1 }
  - never: { kind: leaseExpired }
  - { window: noLeader, lasts: [2s, 6s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
