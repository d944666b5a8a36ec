replicaCount: 3
image:
  repository: registry.harbor.example.com/lnd
etcd:
  host: etcd.harbor.example.com:2379
  members:
  - http://etcd1.harbor.example.com:2379
  - http://etcd2.harbor.example.com:2379
  - http://etcd3.harbor.example.com:2379
postgres:
  dsns:
  - postgres://lnd_0:fake-lnd_0-password@pg.harbor.example.com:5432/lnd?sslmode=require
  - postgres://lnd_1:fake-lnd_1-password@pg.harbor.example.com:5432/lnd?sslmode=require
  - postgres://lnd_2:fake-lnd_2-password@pg.harbor.example.com:5432/lnd?sslmode=require
walletPassword: fake-wallet-password
service:
  type: LoadBalancer
