# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: one-way
title: etcd's responses to the leader are lost; its requests arrive
lndVersion: 0.21.2
nodes: 2
ttl: 12s
healthCheck: { interval: 21s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: blackhole, link: "lnd-1:etcd", direction: toClient }
  - after: 2s
    call: { node: lnd-1, method: GetInfo }
  - call: { node: lnd-1, method: AddInvoice }
  - after: 73s
expect:
  - event: { kind: elected, node: lnd-2 }
    since: { kind: faultInjected }
    within: [17s, 26s]
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: leadershipLost, node: lnd-1 }
    within: [33s, 37s]
  - { window: overlap, lasts: [27s, 41s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
