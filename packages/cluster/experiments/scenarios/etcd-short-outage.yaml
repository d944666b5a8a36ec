# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-short-outage
title: A short etcd outage is harmless if nodes reconnect within two thirds of the TTL and no health check runs
about: >
  Keep-alives are sent every third of the TTL, so a lease can be that old when etcd stops. A longer outage can expire
  a lease, and a leader check that starts during the outage stops the leader after 5 s. Reconnect backoff adds
  to the outage: lnd redials about 1, 2.6, 5.2 and 9.3 s after the first refusal.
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
