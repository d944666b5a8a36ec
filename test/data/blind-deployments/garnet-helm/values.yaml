replicaCount: 3
image:
  repository: lightninglabs/lnd
podManagementPolicy: Parallel
etcd:
  host: etcd.garnet.example.com:2379
election:
  ttl: 120
  checkSeconds: 20
readinessProbe:
  exec:
    command:
    - sh
    - -c
    - curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -q _ACTIVE
  periodSeconds: 5
  timeoutSeconds: 4
  failureThreshold: 2
walletPassword: fake-wallet-password
service:
  type: LoadBalancer
