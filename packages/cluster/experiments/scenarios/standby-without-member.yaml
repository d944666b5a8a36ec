# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: standby-without-member
title: A standby's etcd member dies unnoticed, so no node takes over when the leader dies
about: >
  lnd-2 keeps reporting WAITING_TO_START although its key has expired. After its member returns, gRPC's backoff keeps
  it disconnected for about 11 s more. It then considers itself elected, without a key, and exits after its next
  health check.
nodes: 2
ttl: 5s
healthCheck: { interval: 10s }
etcdMembers: 3
startsNodes: false
steps:
  - moveLeader: etcd-3
  - start: lnd-1
  - await: { kind: elected, node: lnd-1 }
  - start: lnd-2
  - await: { kind: queued, node: lnd-2 }
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  # The member dies just after a keep-alive, as it did in the run with real lnd.
  - after: 400ms
    kill: etcd-2
  - after: 12s
    kill: lnd-1
  - after: 20s
    start: etcd-2
  - await: { kind: exited, node: lnd-2 }
expect:
  - event: { kind: leaseExpired, node: lnd-2 }
    since: { kind: memberStopped, member: etcd-2 }
    within: [2s, 6s]
  - event: { kind: elected, node: lnd-2 }
    since: { kind: memberStarted, member: etcd-2 }
    within: [2s, 20s]
  - state: { lnd-1: down, lnd-2: down }
