# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: leader-paused-briefly
title: The leader is paused for 6 s (TTL 12), across its leader check
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 17s
    pause: lnd-1
  - after: 1s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 5s
    resume: lnd-1
  - after: 25s
expect:
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
    since: { kind: resumed }
    within: [0s, 2s]
  - never: { kind: leaseExpired }
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START }
