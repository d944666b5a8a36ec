name: maple

x-lnd: &lnd
  image: lightninglabs/lnd:v0.21.2-beta
  restart: always
  stop_grace_period: 2m
  depends_on:
    etcd1:
      condition: service_healthy
    etcd2:
      condition: service_healthy
    etcd3:
      condition: service_healthy
    postgres:
      condition: service_healthy

services:
  node1:
    <<: *lnd
    command:
    - --alias=maple
    - --listen=0.0.0.0:9735
    - --rpclisten=0.0.0.0:10009
    - --restlisten=0.0.0.0:8080
    - --tlscertpath=/tls/tls.crt
    - --tlskeypath=/tls/tls.key
    - --wallet-unlock-password-file=/secrets/wallet-password
    - --bitcoin.mainnet
    - --bitcoin.node=bitcoind
    - --bitcoind.rpchost=bitcoind.maple.example.com:8332
    - --bitcoind.rpcuser=lnd
    - --bitcoind.rpcpass=fake-rpc-password
    - --bitcoind.zmqpubrawblock=tcp://bitcoind.maple.example.com:28332
    - --bitcoind.zmqpubrawtx=tcp://bitcoind.maple.example.com:28333
    - --db.backend=postgres
    - --db.etcd.host=etcd1:2379
    - --db.etcd.disabletls
    - --cluster.enable-leader-election
    - --cluster.leader-elector=etcd
    - --cluster.leader-session-ttl=120
    - --healthcheck.leader.interval=20s
    - --healthcheck.leader.attempts=1
    - --db.postgres.maxconnections=10
    - --cluster.id=node1
    - --db.postgres.dsn=postgres://node1:fake-node1-password@postgres:5432/lnd?sslmode=disable
    volumes:
    - node1:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro

  node2:
    <<: *lnd
    command:
    - --alias=maple
    - --listen=0.0.0.0:9735
    - --rpclisten=0.0.0.0:10009
    - --restlisten=0.0.0.0:8080
    - --tlscertpath=/tls/tls.crt
    - --tlskeypath=/tls/tls.key
    - --wallet-unlock-password-file=/secrets/wallet-password
    - --bitcoin.mainnet
    - --bitcoin.node=bitcoind
    - --bitcoind.rpchost=bitcoind.maple.example.com:8332
    - --bitcoind.rpcuser=lnd
    - --bitcoind.rpcpass=fake-rpc-password
    - --bitcoind.zmqpubrawblock=tcp://bitcoind.maple.example.com:28332
    - --bitcoind.zmqpubrawtx=tcp://bitcoind.maple.example.com:28333
    - --db.backend=postgres
    - --db.etcd.host=etcd2:2379
    - --db.etcd.disabletls
    - --cluster.enable-leader-election
    - --cluster.leader-elector=etcd
    - --cluster.leader-session-ttl=120
    - --healthcheck.leader.interval=20s
    - --healthcheck.leader.attempts=1
    - --db.postgres.maxconnections=10
    - --cluster.id=node2
    - --db.postgres.dsn=postgres://node2:fake-node2-password@postgres:5432/lnd?sslmode=disable
    volumes:
    - node2:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro

  api:
    image: caddy:2.8
    ports:
    - 8443:8443
    volumes:
    - ./caddy:/etc/caddy:ro
    - ./tls:/tls:ro
    restart: always

  postgres:
    image: postgres:17
    command:
    - postgres
    - -c
    - max_connections=200
    environment:
      POSTGRES_DB: lnd
      POSTGRES_PASSWORD: fake-admin-password
    volumes:
    - pgdata:/var/lib/postgresql/data
    - ./initdb:/docker-entrypoint-initdb.d:ro
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U postgres
      interval: 5s
      retries: 12
    restart: always

  etcd1:
    image: quay.io/coreos/etcd:v3.6.4
    command:
    - etcd
    - --name=etcd1
    - --data-dir=/var/lib/etcd/data
    - --listen-client-urls=http://0.0.0.0:2379
    - --advertise-client-urls=http://etcd1:2379
    - --listen-peer-urls=http://0.0.0.0:2380
    - --initial-advertise-peer-urls=http://etcd1:2380
    - --initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    - --auto-compaction-retention=1h
    volumes:
    - etcd1:/var/lib/etcd
    healthcheck:
      test:
      - CMD
      - etcdctl
      - endpoint
      - health
      interval: 5s
      retries: 12
    restart: always

  etcd2:
    image: quay.io/coreos/etcd:v3.6.4
    command:
    - etcd
    - --name=etcd2
    - --data-dir=/var/lib/etcd/data
    - --listen-client-urls=http://0.0.0.0:2379
    - --advertise-client-urls=http://etcd2:2379
    - --listen-peer-urls=http://0.0.0.0:2380
    - --initial-advertise-peer-urls=http://etcd2:2380
    - --initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    - --auto-compaction-retention=1h
    volumes:
    - etcd2:/var/lib/etcd
    healthcheck:
      test:
      - CMD
      - etcdctl
      - endpoint
      - health
      interval: 5s
      retries: 12
    restart: always

  etcd3:
    image: quay.io/coreos/etcd:v3.6.4
    command:
    - etcd
    - --name=etcd3
    - --data-dir=/var/lib/etcd/data
    - --listen-client-urls=http://0.0.0.0:2379
    - --advertise-client-urls=http://etcd3:2379
    - --listen-peer-urls=http://0.0.0.0:2380
    - --initial-advertise-peer-urls=http://etcd3:2380
    - --initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    - --auto-compaction-retention=1h
    volumes:
    - etcd3:/var/lib/etcd
    healthcheck:
      test:
      - CMD
      - etcdctl
      - endpoint
      - health
      interval: 5s
      retries: 12
    restart: always

volumes:
  node1: {}
  node2: {}
  etcd1: {}
  etcd2: {}
  etcd3: {}
  pgdata: {}
