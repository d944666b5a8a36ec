# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-old-data
title: A partitioned member serves stale serializable reads for as long as the partition lasts
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { put: price, value: "10" }
  - await: { kind: etcdAnswered, code: OK }
  - after: 1s
    inject: { kind: blackhole, link: "*:etcd-3" }
    as: cut
  - etcd: { put: price, value: "12" }
  - after: 8s
    etcd: { get: price, at: etcd-3, serializable: true, by: reader }
  - await: { kind: etcdAnswered, client: reader }
  - undo: cut
  - after: 2s
    etcd: { get: price, at: etcd-3, serializable: true, by: later }
  - await: { kind: etcdAnswered, client: later }
expect:
  - event: { kind: etcdAnswered, client: reader, code: OK, value: "10" }
    since: { kind: etcdAsked, client: reader }
    within: [0s, 0.1s]
  - event: { kind: etcdAnswered, client: later, code: OK, value: "12" }
