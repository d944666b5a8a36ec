# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-long-outage
title: After an etcd outage longer than the TTL, a standby whose lease has expired becomes leader, and then both nodes exit
about: >
  Both nodes stop renewing their leases during the outage. On restart, etcd resets the leases to their full TTL and
  later deletes both keys. The follower sees its predecessor's key disappear and becomes leader without a key. Both
  nodes then fail their health checks.
nodes: 2
ttl: 3s
lnd:
  lnd-1: [--healthcheck.leader.interval=35s]
  lnd-2: [--healthcheck.leader.interval=4s]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: etcdDown }
    as: outage
  - after: 7s
    undo: outage
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - await: { kind: exited, node: lnd-2 }
  - await: { kind: exited, node: lnd-1 }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: etcdStarted }
    within: [2s, 6s]
  - event: { kind: exited, node: lnd-2 }
  - event: { kind: exited, node: lnd-1 }
  - { window: leaderWithoutKey, nodes: [lnd-2], lasts: [6s, 10s] }
  - { window: overlap, nodes: [lnd-1, lnd-2], lasts: [3s, 5s] }
  - state: { lnd-1: down, lnd-2: down }
