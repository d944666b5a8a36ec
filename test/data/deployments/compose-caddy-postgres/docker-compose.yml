x-lnd: &lnd
  image: lightninglabs/lnd:v0.20.0-beta
  restart: unless-stopped
  stop_grace_period: 2m
  secrets: [wallet]
  volumes:
    - /opt/shop/tls:/tls:ro
    - ./lnd.conf:/root/.lnd/lnd.conf:ro
  depends_on:
    postgres: {condition: service_healthy}
  healthcheck:
    test: lncli --tlscertpath=/tls/tls.cert state | grep -q SERVER_ACTIVE
    interval: 10s
    timeout: 5s
    start_period: 5m

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.5.21
  restart: always

x-etcd-env: &etcd-env
  ETCD_DATA_DIR: /data
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  ETCD_AUTO_COMPACTION_RETENTION: 1h

services:
  etcd1:
    <<: *etcd
    environment:
      <<: *etcd-env
      ETCD_NAME: etcd1
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd1:2380
    networks:
      default:
        aliases: [etcd]
    volumes: ["etcd1:/data"]
  etcd2:
    <<: *etcd
    environment:
      <<: *etcd-env
      ETCD_NAME: etcd2
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd2:2380
    networks:
      default:
        aliases: [etcd]
    volumes: ["etcd2:/data"]
  etcd3:
    <<: *etcd
    environment:
      <<: *etcd-env
      ETCD_NAME: etcd3
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd3:2380
    networks:
      default:
        aliases: [etcd]
    volumes: ["etcd3:/data"]
  postgres:
    image: postgres:16
    restart: always
    command: postgres -c max_connections=200 -c idle_in_transaction_session_timeout=80s
    environment:
      POSTGRES_USER: lnd
      POSTGRES_PASSWORD: fake-password
      POSTGRES_DB: lnd
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U lnd
      interval: 5s
      retries: 20
    volumes: ["postgres:/var/lib/postgresql/data"]
  lnd-a:
    <<: *lnd
    hostname: lnd-a
  lnd-b:
    <<: *lnd
    hostname: lnd-b
  caddy:
    image: caddy:2.10
    restart: always
    depends_on:
      lnd-a: {condition: service_started}
      lnd-b: {condition: service_started}
    ports: ["192.168.40.10:8080:8080", "192.168.40.10:10009:10009"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - /opt/shop/tls:/tls:ro

secrets:
  wallet:
    file: ./wallet-password.txt

volumes:
  etcd1:
  etcd2:
  etcd3:
  postgres:
