apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-config
data:
  lnd.conf: |
    [Application Options]
    alias=birch
    externalhosts=ln.birch.example.com
    listen=0.0.0.0:9735
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/tls/tls.crt
    tlskeypath=/tls/tls.key
    wallet-unlock-password-file=/secrets/wallet-password

    [Bitcoin]
    bitcoin.mainnet=true
    bitcoin.node=bitcoind

    [Bitcoind]
    bitcoind.rpchost=bitcoind.birch.example.com:8332
    bitcoind.rpcuser=lnd
    bitcoind.rpcpass=fake-rpc-password
    bitcoind.zmqpubrawblock=tcp://bitcoind.birch.example.com:28332
    bitcoind.zmqpubrawtx=tcp://bitcoind.birch.example.com:28333

    [db]
    db.backend=postgres

    [etcd]
    db.etcd.host=etcd:2379
    db.etcd.disabletls=true

    [cluster]
    cluster.enable-leader-election=true
    cluster.leader-elector=etcd
    cluster.leader-session-ttl=180

    [healthcheck]
    healthcheck.leader.interval=45s
    healthcheck.leader.attempts=1

    [postgres]
    db.postgres.maxconnections=10
