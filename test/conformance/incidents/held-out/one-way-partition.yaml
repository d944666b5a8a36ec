version: 2
scenario: one-way-partition
title: A firewall rule drops etcd's responses to the leader
about: >-
  From 0 s to 45 s, lnd-1's requests reach etcd but no responses return. Its keep-alives
  still renew the lease until the client gives up, 8 to 12 s in, so the lease expires late,
  at about 20 to 24 s. The health check at 12 s times out at 17 s and starts a shutdown.
  With Postgres as the database only the resignation blocks, for 5 s, and its delete
  does reach etcd. lnd-2 is elected at about 17 s and serves a few seconds later.
  lnd-1 exits with code 0 at about 22 s and stays down. lnd-2 leads at the end.
lndVersion: 0.21.2
nodes: 2
database: postgres
ttl: 12s
healthCheck: { interval: 15s }
invoices: 1s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: blackhole, link: "lnd-1:etcd", direction: toClient }
    as: firewall
  - after: 45s
    undo: firewall
  - after: 15s
expect:
  - event: { kind: exited, node: lnd-1, code: 0 }
    since: { kind: faultInjected }
    within: [18s, 27s]
  - event: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
    since: { kind: faultInjected }
    within: [15s, 32s]
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
