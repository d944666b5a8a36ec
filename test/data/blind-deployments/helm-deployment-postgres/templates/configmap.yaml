apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "lnd.fullname" . }}
data:
  lnd.conf: |
    [Application Options]
    listen=0.0.0.0:9735
    rpclisten=0.0.0.0:10009
    restlisten=0.0.0.0:8080
    tlscertpath=/tls/tls.crt
    tlskeypath=/tls/tls.key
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
    db.etcd.host={{ .Values.etcdHost }}
    db.etcd.cert_file=/etcd-tls/tls.crt
    db.etcd.key_file=/etcd-tls/tls.key

    [postgres]
    db.postgres.dsn=postgresql://lnd@{{ .Values.postgres.host }}:5432/{{ .Values.postgres.database }}?sslmode=require
    db.postgres.maxconnections=20

    [cluster]
    cluster.enable-leader-election=true
    cluster.etcd-election-prefix=/{{ .Release.Name }}/leader/
    cluster.leader-session-ttl={{ .Values.leaderElection.sessionTTLSeconds }}

    [healthcheck]
    healthcheck.leader.interval={{ .Values.leaderElection.checkInterval }}
    healthcheck.leader.timeout={{ .Values.leaderElection.checkTimeout }}
