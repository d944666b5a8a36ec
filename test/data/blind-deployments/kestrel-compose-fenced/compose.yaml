name: kestrel

x-lnd: &lnd
  build: ./lnd
  init: true
  environment:
    ETCDCTL_ENDPOINTS: http://etcd1:2379,http://etcd2:2379,http://etcd3:2379
  restart: unless-stopped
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
  lnd-a:
    <<: *lnd
    hostname: lnd-a
    command:
    - --configfile=/etc/lnd/lnd.conf
    - --db.etcd.host=etcd1:2379
    - --db.postgres.dsn=${LND_A_DSN}
    volumes:
    - lnd-a:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd/lnd.conf:/etc/lnd/lnd.conf:ro

  lnd-b:
    <<: *lnd
    hostname: lnd-b
    command:
    - --configfile=/etc/lnd/lnd.conf
    - --db.etcd.host=etcd2:2379
    - --db.postgres.dsn=${LND_B_DSN}
    volumes:
    - lnd-b:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd/lnd.conf:/etc/lnd/lnd.conf:ro

  lnd-c:
    <<: *lnd
    hostname: lnd-c
    command:
    - --configfile=/etc/lnd/lnd.conf
    - --db.etcd.host=etcd3:2379
    - --db.postgres.dsn=${LND_C_DSN}
    volumes:
    - lnd-c:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd/lnd.conf:/etc/lnd/lnd.conf:ro

  proxy:
    image: haproxy:3.0-alpine
    ports:
    - 10009:10009
    - 8080:8080
    - 9735:9735
    volumes:
    - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    restart: unless-stopped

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
    restart: unless-stopped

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
    restart: unless-stopped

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
    restart: unless-stopped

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
    restart: unless-stopped

volumes:
  lnd-a: {}
  lnd-b: {}
  lnd-c: {}
  etcd1: {}
  etcd2: {}
  etcd3: {}
  pgdata: {}
