# yaml-language-server: $schema=../../../../packages/cluster/experiments/scenarios/scenario.schema.json
version: 2
scenario: x-few-connections
title: A first start with native SQL and db.postgres.maxconnections=3
lndVersion: 0.21.2
nodes: 1
database: postgres
ttl: 12s
healthCheck: { interval: 21s }
lnd: { "*": [--db.postgres.maxconnections=3, --db.use-native-sql] }
startsNodes: false
steps:
  - after: 20s
    start: lnd-1
  - after: 60s
expect:
  - event: { kind: elected, node: lnd-1 }
  - never: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - state: { lnd-1: WAITING_TO_START }
