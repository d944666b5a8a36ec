# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: locked-successor
title: The successor has no unlock file, loses its lease while LOCKED, and is then unlocked by hand
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 21s }
noPasswordFile: [lnd-2]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    terminate: lnd-1
  - after: 4s
    call: { node: lnd-2, method: GetInfo }
  - call: { node: lnd-2, method: AddInvoice }
  - after: 1s
    inject: { kind: blackhole, link: "lnd-2:etcd" }
    as: blackhole
  - after: 17s
    undo: blackhole
  - after: 12s
    unlock: lnd-2
  - after: 16s
    call: { node: lnd-2, method: GetInfo }
  - call: { node: lnd-2, method: AddInvoice }
  - call: { node: lnd-3, method: GetInfo }
  - call: { node: lnd-3, method: AddInvoice }
  - after: 30s
expect:
  - event: { kind: callEnded, node: lnd-2, method: GetInfo, code: UNKNOWN }
  - order:
      - { kind: state, node: lnd-3, state: SERVER_ACTIVE }
      - { kind: callEnded, node: lnd-2, method: UnlockWallet, code: OK }
      - { kind: state, node: lnd-2, state: SERVER_ACTIVE }
      - { kind: leadershipLost, node: lnd-2 }
  - { window: overlap, lasts: [17s, 25s] }
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
