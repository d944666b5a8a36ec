# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: cut-off-leader-pays
title: A partitioned leader that pays before it learns of its successor loses the channel
about: >
  The peer hung up during the partition, but the old leader believes that it is still connected, and writes its
  outdated copy of the channel over its successor's. Here the peer force closes. On real lnd, both nodes panicked.
nodes: 2
ttl: 3s
healthCheck: { interval: 1h }
peers: [bob]
channels:
  - { from: lnd, to: bob, capacity: 1000000 }
steps:
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - after: 1s
  - inject: { kind: blackhole, link: "lnd-1:etcd" }
    as: partition
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - pay: { from: lnd-2, to: bob, satoshis: 5000 }
  - undo: partition
  - pay: { from: lnd-1, to: bob, satoshis: 5000 }
  - mine: 1
expect:
  - event: { kind: paymentEnded, isSettled: true }
    times: 2
  - order:
      - { kind: elected, node: lnd-2 }
      - { kind: faultUndone }
      - { kind: channelClosed, by: bob, isForced: true }
