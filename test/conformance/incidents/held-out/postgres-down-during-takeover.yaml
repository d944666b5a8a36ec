version: 2
scenario: postgres-down-during-takeover
title: The host of the leader and Postgres loses power, and Postgres returns late
about: >-
  lnd-1 and Postgres die at 0 s. lnd-2 is elected at 6 to 11 s, cannot open the database,
  resigns and exits with code 1 at once. The supervisor restarts it every 7 s, and it fails
  in the same way two or three more times. Postgres starts at 28 s. lnd-2's next attempt
  succeeds, and it serves at 30 to 43 s. lnd-1 returns at about 50 s as a standby.
  lnd-2 leads at the end.
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 10s
healthCheck: { interval: 18s }
supervised: true
restartDelay: 7s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 5s
    kill: lnd-1
  - kill: postgres
  - after: 28s
    start: postgres
  - after: 22s
    start: lnd-1
  - after: 15s
expect:
  - event: { kind: exited, node: lnd-2, code: 1 }
    since: { kind: killed, node: lnd-1 }
    within: [6s, 14s]
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: killed, node: lnd-1 }
    within: [28s, 46s]
  - state: { lnd-1: WAITING_TO_START, lnd-2: SERVER_ACTIVE }
