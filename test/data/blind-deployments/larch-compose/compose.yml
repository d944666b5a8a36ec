name: larch

x-lnd: &lnd
  image: lightninglabs/lnd:v0.21.2-beta
  healthcheck:
    test: curl -fsk --max-time 3 https://localhost:8080/v1/state
    interval: 30s
  restart: unless-stopped
  stop_grace_period: 2m
  depends_on:
    etcd1:
      condition: service_healthy
    etcd2:
      condition: service_healthy
    etcd3:
      condition: service_healthy

services:
  red:
    <<: *lnd
    command: --configfile=/etc/lnd/lnd.conf --cluster.id=red --db.etcd.host=etcd1:2379
    volumes:
    - red:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd.conf:/etc/lnd/lnd.conf:ro

  green:
    <<: *lnd
    command: --configfile=/etc/lnd/lnd.conf --cluster.id=green --db.etcd.host=etcd2:2379
    volumes:
    - green:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd.conf:/etc/lnd/lnd.conf:ro

  blue:
    <<: *lnd
    command: --configfile=/etc/lnd/lnd.conf --cluster.id=blue --db.etcd.host=etcd3:2379
    volumes:
    - blue:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./lnd.conf:/etc/lnd/lnd.conf:ro

  caddy:
    image: caddy:2.8
    ports:
    - 8443:8443
    volumes:
    - ./caddy:/etc/caddy:ro
    - ./tls:/tls:ro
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
    - --max-txn-ops=16384
    - --max-request-bytes=104857600
    - --quota-backend-bytes=8589934592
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
    - --max-txn-ops=16384
    - --max-request-bytes=104857600
    - --quota-backend-bytes=8589934592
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
    - --max-txn-ops=16384
    - --max-request-bytes=104857600
    - --quota-backend-bytes=8589934592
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
  red: {}
  green: {}
  blue: {}
  etcd1: {}
  etcd2: {}
  etcd3: {}
