replicaCount: 3
image:
  repository: lightninglabs/lnd
  tag: ""
existingSecret: lnd-secrets
bitcoindHost: bitcoind
etcd:
  endpoint: etcd-client:2379
  namespace: mainnet
election:
  prefix: /leader/
  sessionTTL: 90
readiness:
  periodSeconds: 2
  states:
    - RPC_ACTIVE
    - SERVER_ACTIVE
service:
  type: ClusterIP
