x-lnd: &lnd
  image: lightninglabs/lnd:v0.19.3-beta
  restart: unless-stopped
  stop_grace_period: 2m
  secrets:
    - wallet_password
  environment:
    BITCOIND_RPCPASS: ${BITCOIND_RPCPASS}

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
  lnd1:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd1
    volumes:
      - lnd1:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  lnd2:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd2
    volumes:
      - lnd2:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  lnd3:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd3
    volumes:
      - lnd3:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  haproxy:
    image: haproxy:2.6
    restart: unless-stopped
    ports:
      - "9735:9735"
      - "10009:10009"
      - "8080:8080"
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro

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
  lnd1:
  lnd2:
  lnd3:
  etcd1:
  etcd2:
  etcd3:
