x-lnd: &lnd
  image: lightninglabs/lnd:v0.19.3-beta
  restart: unless-stopped
  stop_grace_period: 2m
  secrets:
    - wallet_password
  environment:
    BITCOIND_RPCPASS: ${BITCOIND_RPCPASS}
    PGPASSWORD: ${POSTGRES_PASSWORD}
  depends_on:
    postgres:
      condition: service_healthy

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.5.21
  restart: always
  environment:
    ETCD_DATA_DIR: /data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    ETCD_MAX_TXN_OPS: "16384"
    ETCD_MAX_REQUEST_BYTES: "104857600"
    ETCD_QUOTA_BACKEND_BYTES: "8589934592"
    ETCD_AUTO_COMPACTION_RETENTION: 1h
  networks:
    default:
      aliases: [etcd]

services:
  lnd-a:
    <<: *lnd
    command:
      - --bitcoin.mainnet
      - --bitcoin.node=bitcoind
      - --bitcoind.rpchost=bitcoind.internal:8332
      - --bitcoind.rpcuser=lnd
      - --bitcoind.zmqpubrawblock=tcp://bitcoind.internal:28332
      - --bitcoind.zmqpubrawtx=tcp://bitcoind.internal:28333
      - --bitcoind.rpcpass=${BITCOIND_RPCPASS}
      - --listen=0.0.0.0:9735
      - --rpclisten=0.0.0.0:10009
      - --restlisten=0.0.0.0:8080
      - --tlscertpath=/tls/tls.crt
      - --tlskeypath=/tls/tls.key
      - --wallet-unlock-password-file=/run/secrets/wallet_password
      - --wallet-unlock-allow-create
      - --db.backend=postgres
      - --db.postgres.dsn=postgresql://lnd@postgres:5432/lnd?sslmode=disable
      - --db.etcd.host=etcd:2379
      - --db.etcd.disabletls
      - --cluster.enable-leader-election
      - --cluster.leader-session-ttl=90
      - --cluster.etcd-election-prefix=/checkout/leader/
      - --cluster.id=lnd-a
    volumes:
      - lnd-a:/root/.lnd
      - /srv/lnd/tls:/tls:ro

  lnd-b:
    <<: *lnd
    command:
      - --bitcoin.mainnet
      - --bitcoin.node=bitcoind
      - --bitcoind.rpchost=bitcoind.internal:8332
      - --bitcoind.rpcuser=lnd
      - --bitcoind.zmqpubrawblock=tcp://bitcoind.internal:28332
      - --bitcoind.zmqpubrawtx=tcp://bitcoind.internal:28333
      - --bitcoind.rpcpass=${BITCOIND_RPCPASS}
      - --listen=0.0.0.0:9735
      - --rpclisten=0.0.0.0:10009
      - --restlisten=0.0.0.0:8080
      - --tlscertpath=/tls/tls.crt
      - --tlskeypath=/tls/tls.key
      - --wallet-unlock-password-file=/run/secrets/wallet_password
      - --wallet-unlock-allow-create
      - --db.backend=postgres
      - --db.postgres.dsn=postgresql://lnd@postgres:5432/lnd?sslmode=disable
      - --db.etcd.host=etcd:2379
      - --db.etcd.disabletls
      - --cluster.enable-leader-election
      - --cluster.leader-session-ttl=90
      - --cluster.etcd-election-prefix=/checkout/leader/
      - --cluster.id=lnd-b
    volumes:
      - lnd-b:/root/.lnd
      - /srv/lnd/tls:/tls:ro

  caddy:
    image: caddy:2.6
    restart: unless-stopped
    ports:
      - "443:443"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - /srv/lnd/tls/ca.crt:/etc/caddy/lnd-ca.crt:ro
      - caddy:/data

  postgres:
    image: postgres:16
    restart: unless-stopped
    environment:
      POSTGRES_USER: lnd
      POSTGRES_DB: lnd
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    healthcheck:
      test: [CMD, pg_isready, -U, lnd]
      interval: 5s
    volumes:
      - postgres:/var/lib/postgresql/data

  etcd1:
    <<: *etcd
    command: etcd --name=etcd1 --advertise-client-urls=http://etcd1:2379 --initial-advertise-peer-urls=http://etcd1:2380
    volumes:
      - etcd1:/data

  etcd2:
    <<: *etcd
    command: etcd --name=etcd2 --advertise-client-urls=http://etcd2:2379 --initial-advertise-peer-urls=http://etcd2:2380
    volumes:
      - etcd2:/data

  etcd3:
    <<: *etcd
    command: etcd --name=etcd3 --advertise-client-urls=http://etcd3:2379 --initial-advertise-peer-urls=http://etcd3:2380
    volumes:
      - etcd3:/data

secrets:
  wallet_password:
    file: /srv/lnd/wallet-password

volumes:
  lnd-a:
  lnd-b:
  postgres:
  etcd1:
  etcd2:
  etcd3:
  caddy:
