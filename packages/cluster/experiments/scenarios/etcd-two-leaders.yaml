# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-two-leaders
title: A partitioned etcd leader claims leadership for another 1 to 2 s, possibly alongside the new one
about: >
  Raft guarantees one leader per term, not one at any moment. Linearizable reads stay correct because they need a
  quorum: on the old leader, they time out.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - after: 2s
    inject: { kind: blackhole, link: "*:etcd-1" }
  - etcd: { get: stock, at: etcd-1 }
  - await: { kind: etcdAnswered }
expect:
  - event: { kind: memberFollows, member: etcd-1, leader: null }
    since: { kind: faultInjected }
    within: [0.5s, 2.6s]
  - event: { kind: etcdAnswered, code: UNAVAILABLE, message: "etcdserver: request timed out" }
    since: { kind: faultInjected }
    within: [6.9s, 7.2s]
