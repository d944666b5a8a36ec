name: juniper

x-lnd: &lnd
  image: lightninglabs/lnd:v0.21.2-beta
  command: --configfile=/etc/lnd/lnd.conf
  restart: always
  stop_grace_period: 2m
  depends_on:
    etcd1:
      condition: service_healthy
    etcd2:
      condition: service_healthy
    etcd3:
      condition: service_healthy

services:
  lnd1:
    <<: *lnd
    volumes:
    - lnd1:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./conf/lnd1.conf:/etc/lnd/lnd.conf:ro

  lnd2:
    <<: *lnd
    volumes:
    - lnd2:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./conf/lnd2.conf:/etc/lnd/lnd.conf:ro

  lnd3:
    <<: *lnd
    volumes:
    - lnd3:/root/.lnd
    - ./tls:/tls:ro
    - ./secrets:/secrets:ro
    - ./conf/lnd3.conf:/etc/lnd/lnd.conf:ro

  haproxy:
    image: haproxy:3.0-alpine
    ports:
    - 10009:10009
    - 8080:8080
    - 9735:9735
    volumes:
    - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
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
    restart: always

volumes:
  lnd1: {}
  lnd2: {}
  lnd3: {}
  etcd1: {}
  etcd2: {}
  etcd3: {}
