version: 2
scenario: etcd-crash-outlasts-ttl
title: etcd crashes between two health checks and stays down for longer than the TTL
about: >-
  etcd is down from 0 s to 12 s. Both clients give up their keep-alives after the 8 s TTL.
  etcd restores both leases with a full TTL, and nobody renews them, so both expire at
  about 21 to 23 s. lnd-1's check at about 24 s finds no leader, and it exits with code 0.
  lnd-2's campaign returns when lnd-1's key goes, without checking its own key, so it
  serves without one. It exits with code 0 at its first check, at about 50 s.
  The supervisor restarts lnd-1 at about 30 s. It is elected at once, overlaps with
  lnd-2 for 15 to 20 s, and leads at the end, with lnd-2 as a standby.
lndVersion: 0.21.2
nodes: 2
ttl: 8s
healthCheck: { interval: 25s }
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - after: 1s
    kill: etcd
  - after: 12s
    start: etcd
  - after: 73s
expect:
  - order: [{ kind: exited, node: lnd-1, code: 0 }, { kind: exited, node: lnd-2, code: 0 }]
  - { window: overlap, lasts: [8s, 28s] }
  - state: { lnd-1: SERVER_ACTIVE, lnd-2: WAITING_TO_START }
