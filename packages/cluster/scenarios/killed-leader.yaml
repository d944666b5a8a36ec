# yaml-language-server: $schema=./scenario.schema.json
scenario: killed-leader
title: A killed leader (kill -9) blocks the election until its lease expires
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
  - { window: noLeader, lasts: [1s, 5s] }
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
