# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: auth-enabled
title: Auth is enabled on etcd while nodes without a user run
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    admin: { action: enableAuth }
  - after: 4s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 51s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
  - event: { kind: exited, node: lnd-2, code: 1 }
    since: { kind: adminAction, action: enableAuth }
    within: [7s, 14s]
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: adminAction, action: enableAuth }
    within: [15s, 21s]
  - state: { lnd-1: down, lnd-2: down }
