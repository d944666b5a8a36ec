# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-write-lost-in-election
title: A write forwarded to a leader that died hangs for 7 s, although a new leader is elected in 1 to 2 s
about: >
  A member forwards a write to the leader only once and does not retry if it is lost. A later write succeeds
  immediately.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { put: stock, value: "10", at: etcd-2 }
  - await: { kind: etcdAnswered, code: OK }
  - kill: etcd-1
  - etcd: { put: stock, value: "9", at: etcd-2 }
  - after: 4s
    etcd: { put: price, value: "5", at: etcd-2, by: later }
  - await: { kind: etcdAnswered, value: "9" }
expect:
  - event: { kind: etcdAnswered, client: later, code: OK }
    since: { kind: etcdAsked, client: later }
    within: [0s, 0.1s]
  - event: { kind: etcdAnswered, value: "9", code: UNAVAILABLE }
    since: { kind: memberStopped, member: etcd-1 }
    within: [6.9s, 7.2s]
