# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-token-expired
title: A standby's etcd token has expired when its connection is reset; later the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 2
etcdFlags: [--auth-token-ttl=3]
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
  - after: 11s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 2s
    inject: { kind: reset, link: "lnd-2:etcd" }
    as: reset
  - after: 500ms
    undo: reset
  - after: 13500ms
    terminate: lnd-1
  - after: 21s
expect:
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: OK }
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 9s]
  - never: { kind: leaseExpired }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
