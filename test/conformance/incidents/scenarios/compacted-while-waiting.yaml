# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: compacted-while-waiting
title: etcd is compacted, then a standby's connection is reset once; later the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 1s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 2s
    admin: { action: compact }
  - after: 1s
    inject: { kind: reset, link: "lnd-2:etcd" }
    as: reset
  - after: 500ms
    undo: reset
  - after: 19500ms
    terminate: lnd-1
  - after: 21s
expect:
  - event: { kind: exited, node: lnd-2, code: 1 }
    since: { kind: faultInjected }
    within: [0s, 4s]
  - event: { kind: state, node: lnd-3, state: SERVER_ACTIVE }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 9s]
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
