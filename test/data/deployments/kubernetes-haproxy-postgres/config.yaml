---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
  namespace: payments
spec:
  secretName: lnd-tls
  duration: 17520h
  issuerRef: {kind: ClusterIssuer, name: internal-ca}
  dnsNames: [localhost, lnd.payments.svc, lnd.payments.svc.cluster.local]
  ipAddresses: [127.0.0.1]
---
apiVersion: v1
kind: Secret
metadata:
  name: lnd-config
  namespace: payments
stringData:
  wallet-password: fake-wallet-password
  lnd.conf: |
    [Application Options]
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/etc/lnd-tls/tls.crt
    tlskeypath=/etc/lnd-tls/tls.key
    wallet-unlock-password-file=/etc/lnd/wallet-password
    wallet-unlock-allow-create=true

    [Bitcoin]
    bitcoin.mainnet=true
    bitcoin.node=bitcoind

    [Bitcoind]
    bitcoind.rpchost=bitcoind.chain.internal:8332
    bitcoind.rpcuser=lnd
    bitcoind.rpcpass=fake-rpc-password
    bitcoind.zmqpubrawblock=tcp://bitcoind.chain.internal:28332
    bitcoind.zmqpubrawtx=tcp://bitcoind.chain.internal:28333

    [db]
    db.backend=postgres
    [postgres]
    db.postgres.dsn=postgres://lnd:fake-password@pg-rw.databases.svc:5432/lnd?sslmode=require
    [etcd]
    db.etcd.host=etcd.coordination.svc:2379
    db.etcd.disabletls=true
    [cluster]
    cluster.enable-leader-election=true
    cluster.etcd-election-prefix=/payments/leader/
