# yaml-language-server: $schema=./scenario.schema.json
scenario: etcd-short-outage
title: An outage of etcd that nodes reconnect from within two thirds of the TTL, with no health check in between, changes nothing
about: >
  Keep-alives go out every third of the TTL, so a lease can be that old when etcd stops. An outage of more than two thirds
  can therefore end a lease, and a health check of the leader that begins during an outage ends the leader after 5 s.
  Reconnecting counts too: lnd dials again about 1, 2.6, 5.2 and 9.3 s after it was first refused.
nodes: 2
ttl: 8s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: etcdDown }
    as: outage
  - after: 1500ms
    undo: outage
  - after: 12s
expect:
  - never: { kind: leaseExpired }
  - never: { kind: elected, node: lnd-2 }
  - never: { kind: leadershipLost }
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START }
