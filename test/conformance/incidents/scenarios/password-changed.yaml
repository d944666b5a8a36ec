# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: password-changed
title: The password of lnd's etcd user is changed
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
lnd: { "*": [--db.etcd.user=lnd, --db.etcd.pass=first] }
startsNodes: false
steps:
  - admin: { action: addUser, user: lnd, password: first }
  - admin: { action: enableAuth }
  - start: lnd-1
  - await: { kind: queued, node: lnd-1 }
  - start: lnd-2
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    admin: { action: changePassword, user: lnd, password: second }
  - after: 4s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 51s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
  - event: { kind: exited, node: lnd-2, code: 1 }
    since: { kind: adminAction, action: changePassword }
    within: [7s, 14s]
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: adminAction, action: changePassword }
    within: [15s, 21s]
  - state: { lnd-1: down, lnd-2: down }
