# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: lease-revoked
title: An operator revokes the leader's lease
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    admin: { action: revokeLease, node: lnd-1 }
  - after: 12s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - call: { node: lnd-2, method: GetInfo }
  - call: { node: lnd-2, method: AddInvoice }
  - after: 23s
expect:
  - event: { kind: elected, node: lnd-2 }
    since: { kind: adminAction, action: revokeLease }
    within: [0s, 2s]
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
  - event: { kind: callEnded, node: lnd-2, method: AddInvoice, code: OK }
  - { window: overlap, lasts: [10s, 19s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE, lnd-3: WAITING_TO_START }
