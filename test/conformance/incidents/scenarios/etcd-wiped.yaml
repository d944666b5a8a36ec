# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: etcd-wiped
title: etcd is killed and comes back empty; nodes that exit are restarted
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    kill: etcd
  - wipe: etcd
  - after: 1s
    start: etcd
  - after: 9s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 40s
expect:
  - event: { kind: callEnded, node: lnd-1, method: GetInfo, code: UNKNOWN }
  - order:
      - { kind: wiped }
      - { kind: leadershipLost, node: lnd-1 }
      - { kind: exited, node: lnd-1, code: 0 }
      - { kind: elected, node: lnd-1 }
  - never: { kind: elected, node: lnd-2 }
  - state: { lnd-1: NON_EXISTING, lnd-2: WAITING_TO_START }
