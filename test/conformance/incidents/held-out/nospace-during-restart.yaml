version: 2
scenario: nospace-during-restart
title: etcd is out of space when an operator restarts the leader
about: >-
  NOSPACE is raised from 0 s to 32 s. It refuses puts and new leases, but allows reads,
  deletes and keep-alives. The data is in Postgres, so invoices keep working. lnd-1 gets
  SIGTERM at 8 s, resigns with a transaction that only deletes, and exits with code 0.
  lnd-2 already has its key, so it is elected at once and serves by about 15 s.
  lnd-1 restarts at about 14 s, cannot get a lease, and exits with code 1 every 5 to 6 s
  until the alarm is cleared. It ends as a standby, and lnd-2 leads.
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 16s
healthCheck: { interval: 10s }
supervised: true
invoices: 2s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 4s
    admin: { action: raiseAlarm }
  - after: 8s
    terminate: lnd-1
  - after: 24s
    admin: { action: disarmAlarm }
  - after: 25s
expect:
  - order: [{ kind: exited, node: lnd-1, code: 0 }, { kind: exited, node: lnd-1, code: 1 }]
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: adminAction, action: raiseAlarm }
    within: [8s, 18s]
  - state: { lnd-1: WAITING_TO_START, lnd-2: SERVER_ACTIVE }
