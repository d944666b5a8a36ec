version: 2
scenario: deploy-during-migration
title: A deployment stops the leader while a migration locks its table
about: >-
  A table lock from 0 s to 35 s blocks an AddInvoice call on lnd-1. SIGTERM at 4 s cancels
  the election context, which ends the keep-alives, but the shutdown hangs on the database.
  The lease expires at 10 to 15 s, and lnd-2 is elected while lnd-1 is still running.
  SIGKILL ends lnd-1 at 24 s, without a resignation. lnd-2 blocks while it opens the
  database, serves a few seconds after the lock is released, and leads at the end.
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 10s
healthCheck: { interval: 20s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: tableLock }
    as: migration
  - after: 1s
    call: { node: lnd-1, method: AddInvoice }
  - after: 3s
    terminate: lnd-1
  - after: 20s
    kill: lnd-1
  - after: 11s
    undo: migration
  - after: 25s
expect:
  - order: [{ kind: elected, node: lnd-2 }, { kind: killed, node: lnd-1 }]
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: faultUndone }
    within: [0s, 12s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
