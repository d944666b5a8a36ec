# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-stop-slow-database
title: Postgres is blocked for 30 s, etcd is healthy; the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 90s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: tableLock }
    as: lock
  - after: 2s
    terminate: lnd-1
  - after: 28s
    undo: lock
  - after: 25s
expect:
  - order:
      - { kind: stopping, node: lnd-1 }
      - { kind: elected, node: lnd-2 }
      - { kind: faultUndone }
      - { kind: exited, node: lnd-1, code: 0 }
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: faultInjected }
    within: [30s, 39s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
