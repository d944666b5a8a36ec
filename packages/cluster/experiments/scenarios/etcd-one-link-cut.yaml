# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-one-link-cut
title: A follower that is partitioned only from the leader has no leader until the partition heals
about: >
  Both can still reach the third member, so the leader keeps its quorum and the follower cannot win a pre-vote. No
  election takes place.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - after: 1s
    inject: { kind: blackhole, link: "etcd-1:etcd-3" }
    as: cut
  - await: { kind: faultInjected }
  - await: { kind: memberFollows, member: etcd-3, leader: null }
    etcd: { put: price, value: "12", at: etcd-3 }
  - etcd: { put: stock, value: "9", at: etcd-2, by: other }
  - after: 15s
    undo: cut
  - etcd: { put: price, value: "12", at: etcd-3, by: later }
  - await: { kind: etcdAnswered, client: later }
expect:
  - event: { kind: memberFollows, member: etcd-3, leader: null }
    since: { kind: faultInjected }
    within: [0.5s, 2.1s]
  - event: { kind: etcdAnswered, client: app, code: DEADLINE_EXCEEDED, message: context deadline exceeded }
    since: { kind: etcdAsked, client: app }
    within: [6.9s, 7.2s]
  - event: { kind: etcdAnswered, client: other, code: OK }
    since: { kind: etcdAsked, client: other }
    within: [0s, 0.1s]
  - event: { kind: etcdAnswered, client: later, code: OK }
    since: { kind: faultUndone }
    within: [0s, 1s]
