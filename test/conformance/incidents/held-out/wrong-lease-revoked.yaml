version: 2
scenario: wrong-lease-revoked
title: An operator revokes a standby's lease by mistake, and then deploys the leader
about: >-
  lnd-2 loses its key at 0 s and does not notice, because it watches only lnd-1's key.
  lnd-3 now waits for lnd-1 too. lnd-1 is stopped at 6 s, resigns and exits with code 0.
  Both standbys are elected at once and serve from about 10 s. lnd-2 fails its first
  health check and exits with code 0 at about 25 s, after an overlap of about 15 s.
  lnd-1 returns as a standby at about 16 s. lnd-3 leads at the end.
lndVersion: 0.21.2
nodes: 3
ttl: 15s
healthCheck: { interval: 15s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 4s
    admin: { action: revokeLease, node: lnd-2 }
  - after: 6s
    stop: lnd-1
  - after: 10s
    start: lnd-1
  - after: 35s
expect:
  - { window: overlap, lasts: [10s, 20s] }
  - event: { kind: exited, node: lnd-2, code: 0 }
    since: { kind: adminAction }
    within: [20s, 35s]
  - state: { lnd-1: WAITING_TO_START, lnd-2: down, lnd-3: SERVER_ACTIVE }
