version: 2
scenario: slow-successor
title: The successor starts over a slow link and is killed before it serves
about: >-
  lnd-2's link to etcd gains 400 ms each way at 0 s, which does not endanger its lease.
  lnd-1 is stopped at 3 s, resigns and exits with code 0. lnd-2 is elected within a second,
  but its startup needs hundreds of round trips, so it has not served when a startup probe
  kills it at about 23 s. Its lease expires 7 to 13 s later. lnd-3 serves at 32 to 42 s
  and leads at the end. lnd-1 and lnd-2 stay down.
lndVersion: 0.21.2
nodes: 3
ttl: 12s
healthCheck: { interval: 20s }
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 3s
    inject: { kind: latency, link: "lnd-2:etcd", latencyMs: 400 }
    as: congestion
  - after: 3s
    stop: lnd-1
  - after: 20s
    kill: lnd-2
  - after: 5s
    undo: congestion
  - after: 30s
expect:
  - never: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - event: { kind: state, node: lnd-3, state: SERVER_ACTIVE }
    since: { kind: killed, node: lnd-2 }
    within: [7s, 21s]
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
