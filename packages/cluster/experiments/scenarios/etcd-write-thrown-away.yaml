# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-write-thrown-away
title: A write on a partitioned leader times out after 7 s, and is discarded when the partition heals
about: >
  The client sees the same error as in etcd-quorum-lost, but the outcome is the opposite. The other members have
  elected a new leader, whose log overwrites the old leader's uncommitted entries.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { put: stock, value: "10" }
  - await: { kind: etcdAnswered, code: OK }
  - inject: { kind: blackhole, link: "*:etcd-1" }
    as: cut
  - etcd: { put: stock, value: "9" }
  - await: { kind: etcdAnswered, value: "9" }
  - undo: cut
  - after: 2s
    etcd: { get: stock, by: reader }
  - await: { kind: etcdAnswered, client: reader }
expect:
  - event: { kind: etcdAnswered, value: "9", code: UNAVAILABLE, message: "etcdserver: request timed out" }
    since: { kind: etcdAsked, value: "9" }
    within: [6.9s, 7.2s]
  - event: { kind: etcdAnswered, client: reader, value: "10", code: OK }
