replicas: 2
image: lightninglabs/lnd:v0.19.3-beta
secretName: lnd-secrets
tlsSecretName: lnd-tls
postgres:
  host: postgres.db.internal
  database: lnd
etcdHost: etcd.db.internal:2379
leaderElection:
  sessionTTLSeconds: 150
  checkInterval: 1m
  checkTimeout: 10s
