# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: unreachable-etcd
title: A node that cannot reach etcd at startup waits indefinitely, without an error
nodes: 1
ttl: 3s
startsNodes: false
steps:
  - inject: { kind: etcdDown }
    as: outage
  - start: lnd-1
  - after: 15s
    undo: outage
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
expect:
  - event: { kind: campaigning, node: lnd-1 }
    since: { kind: nodeStarted, node: lnd-1 }
    within: [15s, 26s]
  - never: { kind: exited }
  - state: { lnd-1: SERVER_ACTIVE }
