replicaCount: 2
image:
  repository: registry.iris.example.com/lnd
watchdog:
  ETCDCTL_ENDPOINTS: http://etcd1.iris.example.com:2379,http://etcd2.iris.example.com:2379,http://etcd3.iris.example.com:2379
  WATCHDOG_NAMESPACE: iris
lndFlags:
- alias=iris
- externalhosts=ln.iris.example.com
- listen=0.0.0.0:9735
- rpclisten=0.0.0.0:10009
- restlisten=0.0.0.0:8080
- tlscertpath=/tls/tls.crt
- tlskeypath=/tls/tls.key
- wallet-unlock-password-file=/secrets/wallet-password
- bitcoin.mainnet
- bitcoin.node=bitcoind
- bitcoind.rpchost=bitcoind.iris.example.com:8332
- bitcoind.rpcuser=lnd
- bitcoind.rpcpass=fake-rpc-password
- bitcoind.zmqpubrawblock=tcp://bitcoind.iris.example.com:28332
- bitcoind.zmqpubrawtx=tcp://bitcoind.iris.example.com:28333
- db.backend=etcd
- db.etcd.host=etcd.iris.example.com:2379
- db.etcd.disabletls
- cluster.enable-leader-election
- cluster.leader-elector=etcd
- cluster.leader-session-ttl=90
- healthcheck.leader.interval=15s
- healthcheck.leader.attempts=1
- db.etcd.namespace=iris
walletPassword: fake-wallet-password
service:
  type: LoadBalancer
