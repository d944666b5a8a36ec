# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: duplicate-ids
title: Two nodes with the same --cluster.id both keep leading indefinitely
about: >
  The health check compares the leader's ID with the node's own, so a deposed node whose successor has the same ID
  never learns that it was deposed.
nodes: 2
ttl: 3s
healthCheck: { interval: 2s }
lnd:
  "*": [--cluster.id=twin]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - pause: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - resume: lnd-1
  - after: 7s
expect:
  - never: { kind: leadershipLost }
  - never: { kind: exited }
  - event: { kind: windowOpened, window: overlap }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: SERVER_ACTIVE }
