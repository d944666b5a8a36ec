# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-key-deleted
title: An operator deletes the first standby's key; later the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    admin: { action: deleteKey, node: lnd-2 }
  - after: 4s
    terminate: lnd-1
  - after: 51s
expect:
  - event: { kind: elected, node: lnd-2 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 2s]
  - event: { kind: elected, node: lnd-3 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 2s]
  - { window: overlap, lasts: [17s, 25s] }
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
