# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-postgres-restarted-busy
title: Postgres is restarted while two clients add invoices
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    call: { node: lnd-1, method: AddInvoice, repeatFor: 14s }
  - call: { node: lnd-1, method: AddInvoice, repeatFor: 14s }
  - after: 4s
    terminate: postgres
  - after: 4s
    start: postgres
  - after: 27s
expect:
  - order:
      - { kind: postgresStopped }
      - { kind: callEnded, node: lnd-1, method: AddInvoice, code: UNKNOWN }
      - { kind: postgresStarted }
      - { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START }
