version: 2
scenario: etcd-quorum-loss
title: A second etcd member dies while the first is down for maintenance
about: >-
  etcd-3 dies at 0 s, which is harmless. etcd-2 dies at 4 s, and there is no quorum until
  both return at 12 s. The check at about 9 s times out at about 14 s or succeeds once a
  leader is elected; a second attempt 5 s later succeeds in any case. The new etcd leader
  renews all leases, and the 20 s TTL outlasts the outage. Invoices stall or fail for
  8 to 18 s. No node exits, and lnd-1 leads throughout.
lndVersion: 0.21.2
nodes: 3
etcdMembers: 3
ttl: 20s
healthCheck: { interval: 12s, timeout: 5s, attempts: 2, backoff: 5s }
invoices: 1s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    kill: etcd-3
  - after: 4s
    kill: etcd-2
  - after: 8s
    start: etcd-2
  - start: etcd-3
  - after: 45s
expect:
  - never: { kind: exited, node: lnd-1 }
  - { window: noInvoice, lasts: [7s, 20s] }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START, lnd-3: WAITING_TO_START }
