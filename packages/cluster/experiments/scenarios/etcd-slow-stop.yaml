# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-slow-stop
title: A graceful etcd restart takes 7 s longer than expected, which outlasts a short lease
about: >
  After SIGTERM, real etcd refuses new connections immediately but takes 7 s to exit while any client has a stream
  open, and it cannot restart until then. stopMs models that delay; without it, the lab's etcd exits immediately.
nodes: 2
ttl: 5s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: etcdDown, stopMs: 7000 }
    as: restart
  - undo: restart
  - await: { kind: leaseExpired, node: lnd-1 }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: etcdStopped }
    within: [12s, 15s]
