# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-postgres-timeout
title: A table is locked for 8 s, and db.postgres.timeout is 3 s
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
lnd: { "*": [--db.postgres.timeout=3s] }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: tableLock }
    as: lock
  - after: 2s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 6s
    undo: lock
  - after: 27s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: DEADLINE_EXCEEDED }
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: faultInjected }
    within: [5s, 12s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
