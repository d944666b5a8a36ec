# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: start-etcd-down
title: Two nodes start while etcd is down for 20 s; lnd-1 has an etcd user, lnd-2 has none
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
lnd: { lnd-1: [--db.etcd.user=lnd, --db.etcd.pass=first] }
startsNodes: false
steps:
  - kill: etcd
  - start: lnd-1
  - start: lnd-2
  - after: 8s
    call: { node: lnd-2, method: GetInfo }
  - call: { node: lnd-2, method: AddInvoice }
  - after: 12s
    start: etcd
  - after: 40s
expect:
  - event: { kind: exited, node: lnd-1, code: 1 }
    since: { kind: nodeStarted, node: lnd-1 }
    within: [9s, 12s]
  - event: { kind: callEnded, node: lnd-2, method: GetInfo, code: UNKNOWN }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
