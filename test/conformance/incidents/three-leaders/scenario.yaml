version: 2
scenario: three-leaders
title: etcd is down for 45 s, from just before the standbys' next keep-alive
lndVersion: 0.21.2
nodes: 3
ttl: 90s
supervised: true
steps:
  # The recorded outage began 27 s after the standbys' start. Starting them takes up the difference.
  - { after: 26s, inject: { kind: etcdDown }, as: outage }
  - { after: 45s, undo: outage }
  - after: 190s
expect:
  - order: [{ kind: faultInjected }, { kind: faultUndone }]
