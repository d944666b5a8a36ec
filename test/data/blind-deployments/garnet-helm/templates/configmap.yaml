apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "lnd.fullname" . }}-config
data:
  lnd.conf: |
    [Application Options]
    alias=garnet
    externalhosts=ln.garnet.example.com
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
    bitcoind.rpchost=bitcoind.garnet.example.com:8332
    bitcoind.rpcuser=lnd
    bitcoind.rpcpass=fake-rpc-password
    bitcoind.zmqpubrawblock=tcp://bitcoind.garnet.example.com:28332
    bitcoind.zmqpubrawtx=tcp://bitcoind.garnet.example.com:28333

    [db]
    db.backend=etcd

    [etcd]
    db.etcd.host={{ .Values.etcd.host }}
    db.etcd.disabletls=true

    [cluster]
    cluster.enable-leader-election=true
    cluster.leader-elector=etcd
    cluster.leader-session-ttl={{ .Values.election.ttl }}

    [healthcheck]
    healthcheck.leader.interval={{ .Values.election.checkSeconds }}s
    healthcheck.leader.attempts=1
