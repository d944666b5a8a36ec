# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-quorum-lost
title: A write without a quorum times out after 7 s, but is applied once the quorum returns
about: >
  The leader has appended the write to its log but cannot commit it. When a second member returns, the entry is
  committed after all. The client can find out only by reading the key.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { put: stock, value: "10" }
  - await: { kind: etcdAnswered, code: OK }
  - kill: etcd-2
  - kill: etcd-3
  - etcd: { put: stock, value: "9" }
  - await: { kind: etcdAnswered, value: "9" }
  - start: etcd-2
  - etcd: { get: stock, by: reader, attempts: 10 }
  - await: { kind: etcdAnswered, client: reader, code: OK }
expect:
  - event: { kind: etcdAnswered, value: "9", code: UNAVAILABLE, message: "etcdserver: request timed out" }
    since: { kind: etcdAsked, value: "9" }
    within: [6.9s, 7.2s]
  - event: { kind: etcdAnswered, client: reader, value: "9", code: OK }
    since: { kind: memberStarted, member: etcd-2 }
    within: [0s, 3.5s]
