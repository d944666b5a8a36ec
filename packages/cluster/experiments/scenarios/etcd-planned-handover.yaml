# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-planned-handover
title: A write sent during an etcd leadership transfer is rejected or hangs for 7 s
about: >
  The leader drops proposals during the transfer. A write that another member forwarded is lost, and that member waits
  until its request times out.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  # Both clients connect first, and a slow link keeps the transfer open, so that the writes arrive during it.
  - after: 1s
    etcd: { get: stock, at: etcd-1, by: near }
  - await: { kind: etcdAnswered, client: near }
    etcd: { get: price, at: etcd-3, by: far }
  - await: { kind: etcdAnswered, client: far }
    inject: { kind: latency, link: "etcd-1:etcd-2", latencyMs: 400 }
  - etcd: { put: stock, value: "9", at: etcd-1, by: near }
  - etcd: { put: price, value: "5", at: etcd-3, by: far }
  - moveLeader: etcd-2
  - await: { kind: etcdAnswered, client: far, request: put }
expect:
  - event: { kind: memberFollows, member: etcd-2, leader: etcd-2 }
    since: { kind: faultInjected }
    within: [0.4s, 1s]
  - event: { kind: etcdAnswered, client: near, code: UNKNOWN, message: raft proposal dropped }
  - event: { kind: etcdAnswered, client: far, code: UNAVAILABLE, message: "etcdserver: request timed out" }
    since: { kind: etcdAsked, client: far, request: put }
    within: [6.9s, 7.2s]
