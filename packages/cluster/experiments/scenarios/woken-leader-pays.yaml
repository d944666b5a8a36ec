# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: woken-leader-pays
title: A leader that was paused on a quiet channel reconnects, and can pay beside its successor
about: >
  The resumed leader finds that its peer has hung up. The new connection reloads the channel from the shared
  database, so the channel survives. A pause in the middle of a payment can cost it, as does cut-off-leader-pays.
nodes: 2
ttl: 3s
healthCheck: { interval: 1h }
peers: [bob]
channels:
  - { from: lnd, to: bob, capacity: 1000000 }
steps:
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - after: 1s
  - pause: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - pay: { from: lnd-2, to: bob, satoshis: 5000 }
  - resume: lnd-1
  - after: 3s
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - mine: 1
expect:
  - event: { kind: paymentEnded, isSettled: true }
    times: 3
  - never: { kind: channelClosed }
