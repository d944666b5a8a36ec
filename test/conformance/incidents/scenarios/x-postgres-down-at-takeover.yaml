# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-postgres-down-at-takeover
title: Postgres is down when the standby is elected; nodes are restarted
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    terminate: postgres
  - after: 3s
    terminate: lnd-1
  - after: 15s
    start: postgres
  - after: 22s
expect:
  - order:
      - { kind: postgresStopped }
      - { kind: elected, node: lnd-2 }
      - { kind: exited, node: lnd-2, code: 1 }
      - { kind: elected, node: lnd-1 }
      - { kind: exited, node: lnd-1, code: 1 }
      - { kind: postgresStarted }
      - { kind: state, state: SERVER_ACTIVE }
