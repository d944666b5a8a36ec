# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-postgres-restarted-mid-read
title: Postgres is restarted while a call is reading
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: tableLock }
    as: lock
  - after: 1500ms
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 2500ms
    terminate: postgres
  - after: 2s
    start: postgres
  - after: 2s
    undo: lock
  - after: 32s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: postgresStopped }
    within: [0s, 3s]
  - event: { kind: exited, node: lnd-2, code: 1 }
    since: { kind: postgresStopped }
    within: [0s, 3s]
  - state: { lnd-1: down, lnd-2: down }
