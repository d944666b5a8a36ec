# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: three-leaders
title: A 45-second etcd outage, timed just before a keep-alive, leaves three nodes active on one wallet
about: >
  All settings are lnd's defaults. The standbys' reconnect backoff outlasts their sessions, so they stop sending
  keep-alives but keep campaigning. When their keys expire, both act as leader without a key, and the restarted old
  leader is elected with its new key. The backoff is random: about 4 seeds in 10 end this way, including the
  default one. docs/split-brain.md#three-leaders explains the incident.
nodes: 3
ttl: 90s
supervised: true
fabrics: [memory]
startsNodes: false
steps:
  - start: lnd-1
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - start: lnd-2
  - start: lnd-3
  - after: 27s
    inject: { kind: etcdDown }
    as: outage
  - after: 45s
    undo: outage
  - after: 170s
expect:
  - event: { kind: leaseExpired, node: lnd-2 }
    since: { kind: etcdStarted }
    within: [90s, 92s]
  - { window: leaderWithoutKey, nodes: [lnd-2], lasts: [1s, 65s] }
  - { window: leaderWithoutKey, nodes: [lnd-3], lasts: [55s, 65s] }
  - { window: overlap, nodes: [lnd-1, lnd-2, lnd-3], lasts: [55s, 65s] }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START, lnd-3: WAITING_TO_START }
