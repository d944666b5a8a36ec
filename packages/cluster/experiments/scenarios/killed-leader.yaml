# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: killed-leader
title: A killed leader (kill -9) blocks the election until its lease expires
about: >
  The next node is elected when the lease expires, and then needs 3 to 5 s to open its databases and unlock the wallet.
nodes: 2
ttl: 3s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - kill: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
expect:
  - event: { kind: leaseExpired, node: lnd-1 }
    since: { kind: killed, node: lnd-1 }
    within: [1s, 4s]
  - { window: noLeader, lasts: [4s, 9s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
