# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-frozen-leader
title: A frozen etcd leader blocks a lease renewal for 7 s, which outlasts a 5 s lease
about: >
  The client's member is healthy, but it has forwarded the renewal to a leader that never responds, and later renewals
  queue behind it. A 15 s lease survives.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { lock: long, ttl: 15s, at: etcd-2, by: patient }
  - await: { kind: etcdAnswered, client: patient }
  - etcd: { lock: short, ttl: 5s, at: etcd-2, by: hasty }
  - await: { kind: etcdAnswered, client: hasty }
  # The short lease is renewed after 2 s: once the leader is frozen, but before it can be replaced.
  - after: 1.3s
    pause: etcd-1
  - after: 25s
expect:
  - event: { kind: lockLost, client: hasty }
    since: { kind: memberPaused }
    within: [3s, 5.2s]
  - never: { kind: lockLost, client: patient }
