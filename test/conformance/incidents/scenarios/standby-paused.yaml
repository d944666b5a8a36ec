# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: standby-paused
title: The first standby is paused for 16 s (TTL 12); later the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    pause: lnd-2
  - after: 16s
    resume: lnd-2
  - after: 6s
    terminate: lnd-1
  - after: 16s
    call: { node: lnd-2, method: GetInfo }
  - call: { node: lnd-2, method: AddInvoice }
  - call: { node: lnd-3, method: GetInfo }
  - call: { node: lnd-3, method: AddInvoice }
  - after: 32s
expect:
  - event: { kind: leaseExpired, node: lnd-2 }
  - event: { kind: elected, node: lnd-2 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 2s]
  - event: { kind: elected, node: lnd-3 }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 2s]
  - { window: overlap, lasts: [14s, 28s] }
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
