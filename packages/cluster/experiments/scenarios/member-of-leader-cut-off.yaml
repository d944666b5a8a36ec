# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: member-of-leader-cut-off
title: The lnd leader's etcd member is partitioned from the others, causing 40 s of split brain
about: >
  lnd-1 can still reach its member. The majority expires its key, and lnd-2 is elected. lnd-1 notices at its next
  health check, and its shutdown then blocks on the database.
nodes: 2
ttl: 5s
healthCheck: { interval: 10s }
etcdMembers: 3
startsNodes: false
steps:
  - moveLeader: etcd-3
  - start: lnd-1
  - await: { kind: elected, node: lnd-1 }
  - start: lnd-2
  - await: { kind: queued, node: lnd-2 }
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 2900ms
    inject: { kind: blackhole, link: "*:etcd-1" }
  - await: { kind: exited, node: lnd-1 }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: faultInjected }
    within: [2s, 6s]
  - event: { kind: exited, node: lnd-1 }
    since: { kind: leadershipLost, node: lnd-1 }
    within: [34.5s, 36s]
  - { window: overlap, nodes: [lnd-1, lnd-2], lasts: [37s, 43s] }
