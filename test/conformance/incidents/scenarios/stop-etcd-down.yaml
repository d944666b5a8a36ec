# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: stop-etcd-down
title: etcd is killed, the leader gets SIGTERM, etcd is back after 12 s
lndVersion: 0.21.2
nodes: 2
ttl: 90s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    kill: etcd
  - after: 1s
    terminate: lnd-1
  - after: 3s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 8s
    start: etcd
  - after: 38s
expect:
  - order:
      - { kind: stopping, node: lnd-1 }
      - { kind: etcdStarted }
      - { kind: exited, node: lnd-1, code: 0 }
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: stopping, node: lnd-1 }
    within: [11s, 28s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
