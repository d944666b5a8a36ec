version: 2
scenario: locked-successor
title: The leader crashes, and its successor waits for someone to unlock the wallet
about: >-
  lnd-1 is killed at 0 s. Its lease expires at 6 to 11 s, and lnd-2 is elected but stays
  LOCKED. It keeps its lease, so neither lnd-3 nor the restarted lnd-1 can take over.
  GetInfo on lnd-2 at 22 s fails with UNKNOWN (wallet locked). An operator unlocks it at
  35 s. It serves a few seconds later and leads at the end. No node exits on its own.
lndVersion: 0.21.2
nodes: 3
ttl: 10s
healthCheck: { interval: 10s }
noPasswordFile: [lnd-2]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 4s
    kill: lnd-1
  - after: 4s
    start: lnd-1
  - after: 18s
    call: { node: lnd-2, method: GetInfo, deadline: 5s }
  - after: 13s
    unlock: lnd-2
  - after: 25s
expect:
  - event: { kind: callEnded, node: lnd-2, method: GetInfo, code: UNKNOWN }
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: killed, node: lnd-1 }
    within: [35s, 46s]
  - state: { lnd-1: WAITING_TO_START, lnd-2: SERVER_ACTIVE, lnd-3: WAITING_TO_START }
