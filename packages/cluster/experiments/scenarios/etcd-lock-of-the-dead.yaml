# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: etcd-lock-of-the-dead
title: A dead client's 6 s lock is held for 12 s, because etcd's leader changed after 4 s
about: >
  Only the leader tracks a lease's remaining time. A new leader resets every lease to its full TTL plus one second.
nodes: 1
startsNodes: false
etcdMembers: 3
steps:
  - moveLeader: etcd-1
  - etcd: { lock: job, ttl: 6s, at: etcd-2, by: worker-1 }
  - await: { kind: etcdAnswered, client: worker-1 }
  - kill: worker-1
  - etcd: { lock: job, ttl: 6s, at: etcd-2, by: worker-2 }
  - after: 4.1s
    kill: etcd-1
  - await: { kind: etcdAnswered, client: worker-2 }
expect:
  - event: { kind: etcdAnswered, client: worker-2, request: lock, code: OK }
    since: { kind: clientKilled }
    within: [11.5s, 14.5s]
