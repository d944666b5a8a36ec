# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-silent-watch
title: A watch on a partitioned member goes silent without an error, unless it requires a leader
about: >
  A watch that requires a leader fails 2 to 3 s after its member loses the leader. The silent watch catches up when
  the partition heals.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { watch: price, at: etcd-3, by: patient }
  - etcd: { watch: price, at: etcd-3, by: strict, requireLeader: true }
  - after: 1s
    inject: { kind: blackhole, link: "*:etcd-3" }
    as: cut
  - etcd: { put: price, value: "12" }
  - after: 20s
    undo: cut
  - await: { kind: changeSeen, client: patient }
expect:
  - event: { kind: etcdAnswered, client: strict, code: UNAVAILABLE, message: "etcdserver: no leader" }
    since: { kind: memberFollows, member: etcd-3, leader: null }
    within: [1.9s, 3.1s]
  - event: { kind: changeSeen, client: patient, value: "12" }
    since: { kind: faultUndone }
    within: [0s, 1s]
  - never: { kind: etcdAnswered, client: patient }
