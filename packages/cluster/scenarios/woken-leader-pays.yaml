# yaml-language-server: $schema=./scenario.schema.json
version: 2
scenario: woken-leader-pays
title: A paused leader that resumes and pays after its successor has paid loses the channel
about: >
  Two leaders write to one database, each with its own in-memory copy of the channel. The resumed leader offers an
  outdated channel state, which the peer treats as data loss, so the peer force-closes the channel.
nodes: 2
ttl: 3s
peers: [bob]
channels:
  - { from: lnd, to: bob, capacity: 1000000 }
steps:
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - pause: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - pay: { from: lnd-2, to: bob, satoshis: 5000 }
  - resume: lnd-1
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - mine: 1
expect:
  - event: { kind: paymentEnded, isSettled: true }
    times: 2
  - order:
      - { kind: elected, node: lnd-2 }
      - { kind: resumed, node: lnd-1 }
      - { kind: channelClosed, by: bob, isForced: true }
