version: 2
scenario: frozen-leader-returns
title: The leader's VM freezes past its lease and resumes before its next health check
about: >-
  lnd-1 freezes from 0 s to 17 s. Its lease expires at 5 to 9 s and lnd-2 serves a few
  seconds later. After the resume, both nodes serve, and lnd-1 answers GetInfo with OK.
  Its first health check, at about 23 s, finds another leader, so it exits with code 0 at
  23 to 25 s. The supervisor restarts it 5 s later as a standby behind lnd-3.
  lnd-2 leads at the end.
lndVersion: 0.21.2
nodes: 3
ttl: 8s
healthCheck: { interval: 25s }
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 2s
    pause: lnd-1
  - after: 17s
    resume: lnd-1
  - after: 2s
    call: { node: lnd-1, method: GetInfo, deadline: 10s }
  - after: 30s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: OK }
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
    within: [23s, 30s]
  - state: { lnd-1: WAITING_TO_START, lnd-2: SERVER_ACTIVE, lnd-3: WAITING_TO_START }
