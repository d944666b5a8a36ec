# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-restart-alone
title: A member that restarts without a quorum accepts connections but serves nothing until a second member is up
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - etcd: { put: price, value: "10" }
  - await: { kind: etcdAnswered, code: OK }
  - kill: etcd-1
  - kill: etcd-2
  - kill: etcd-3
  - start: etcd-1
  - etcd: { get: price, at: etcd-1, serializable: true, by: reader }
  - after: 12s
    start: etcd-2
  - await: { kind: etcdAnswered, client: reader }
expect:
  - event: { kind: etcdAnswered, client: reader, code: OK, value: "10" }
    since: { kind: memberStarted, member: etcd-2 }
    within: [0s, 3.4s]
