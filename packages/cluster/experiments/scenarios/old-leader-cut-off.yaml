# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: old-leader-cut-off
title: Before lnd 0.18.3, a leader that has lost its lease never steps down
about: >
  The leader is partitioned from etcd until the next node has taken over. Old releases have no leader check,
  so both nodes stay SERVER_ACTIVE, even after the partition has healed. Compare with --lnd-version 0.18.3.
nodes: 2
lndVersion: 0.18.2
ttl: 3s
fabrics: [memory]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: blackhole, link: "lnd-1:etcd" }
    as: partition
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - undo: partition
  - after: 10m
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
  - never: { kind: leadershipLost }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: SERVER_ACTIVE }
