# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: postgres-restarted
title: Postgres holds the data and is stopped for 8 s; later the leader gets SIGTERM
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    terminate: postgres
  - after: 3s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 5s
    start: postgres
  - after: 6s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 6s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 5s
    terminate: lnd-1
  - after: 25s
expect:
  - order:
      - { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
      - { kind: callEnded, node: lnd-1, method: GetInfo, code: OK }
      - { kind: stopping, node: lnd-1 }
      - { kind: exited, node: lnd-1, code: 0 }
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: stopping, node: lnd-1 }
    within: [0s, 9s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
