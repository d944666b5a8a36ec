apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-config
data:
  lnd.conf: |
    [Application Options]
    alias=cedar
    externalhosts=ln.cedar.example.com
    listen=0.0.0.0:9735
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/tls/tls.crt
    tlskeypath=/tls/tls.key
    wallet-unlock-password-file=/secrets/wallet-password

    [Bitcoin]
    bitcoin.mainnet=1
    bitcoin.node=bitcoind

    [Bitcoind]
    bitcoind.rpchost=bitcoind.cedar.example.com:8332
    bitcoind.rpcuser=lnd
    bitcoind.rpcpass=fake-rpc-password
    bitcoind.zmqpubrawblock=tcp://bitcoind.cedar.example.com:28332
    bitcoind.zmqpubrawtx=tcp://bitcoind.cedar.example.com:28333

    [db]
    db.backend=postgres

    [etcd]
    db.etcd.host=etcd.cedar.example.com:2379
    db.etcd.disabletls=1

    [cluster]
    cluster.enable-leader-election=1
    cluster.leader-elector=etcd
    cluster.leader-session-ttl=90

    [healthcheck]
    healthcheck.leader.interval=20s
    healthcheck.leader.attempts=1

    [postgres]
    db.postgres.maxconnections=10
---
apiVersion: v1
kind: Secret
metadata:
  name: lnd-secrets
stringData:
  wallet-password: fake-wallet-password
  east: postgres://lnd_east:fake-lnd_east-password@pg.cedar.example.com:5432/lnd?sslmode=require
  west: postgres://lnd_west:fake-lnd_west-password@pg.cedar.example.com:5432/lnd?sslmode=require
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
spec:
  secretName: lnd-tls
  dnsNames:
  - lnd
  - localhost
  - ln.cedar.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
