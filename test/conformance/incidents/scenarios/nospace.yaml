# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: nospace
title: etcd raises NOSPACE; the leader gets SIGTERM; the alarm is cleared at 40 s; nodes are restarted
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    admin: { action: raiseAlarm }
  - after: 2s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 20s
    terminate: lnd-1
  - after: 18s
    admin: { action: disarmAlarm }
  - after: 30s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: OK }
  - event: { kind: callEnded, node: lnd-1, method: AddInvoice, code: UNKNOWN }
  - order:
      - { kind: elected, node: lnd-2 }
      - { kind: exited, node: lnd-2, code: 1 }
      - { kind: adminAction, action: disarmAlarm }
      - { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - state: { lnd-1: WAITING_TO_START, lnd-2: SERVER_ACTIVE }
