apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-config
data:
  lnd.conf: |
    [Application Options]
    listen=0.0.0.0:9735
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/tls/tls.crt
    tlskeypath=/tls/tls.key
    externalhosts=ln.shop.example:9735
    wallet-unlock-password-file=/secrets/wallet-password
    wallet-unlock-allow-create=true

    [Bitcoin]
    bitcoin.mainnet=true
    bitcoin.node=bitcoind

    [Bitcoind]
    bitcoind.rpchost=bitcoind:8332
    bitcoind.rpcuser=lnd
    bitcoind.zmqpubrawblock=tcp://bitcoind:28332
    bitcoind.zmqpubrawtx=tcp://bitcoind:28333
    bitcoind.rpcpass=$BITCOIND_RPCPASS

    [db]
    db.backend=postgres

    [etcd]
    db.etcd.host=etcd-client:2379
    db.etcd.cert_file=/etcd-tls/tls.crt
    db.etcd.key_file=/etcd-tls/tls.key

    [postgres]
    db.postgres.dsn=postgresql://lnd@postgres-rw:5432/lnd?sslmode=require

    [cluster]
    cluster.enable-leader-election=true
    cluster.etcd-election-prefix=/shop/leader/
    cluster.leader-session-ttl=120
