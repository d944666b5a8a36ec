x-lnd: &lnd
  image: lightninglabs/lnd:v0.19.3-beta
  restart: unless-stopped
  stop_grace_period: 2m
  secrets: [wallet]
  depends_on: [etcd1, etcd2, etcd3]

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.5.21
  restart: always

x-etcd-env: &etcd-env
  ETCD_DATA_DIR: /data
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  ETCD_AUTO_COMPACTION_RETENTION: 1h
  ETCD_MAX_TXN_OPS: "16384"
  ETCD_MAX_REQUEST_BYTES: "104857600"
  ETCD_QUOTA_BACKEND_BYTES: "8589934592"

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
  lnd1:
    <<: *lnd
    command: --configfile=/etc/lnd.conf --cluster.id=lnd1
    volumes:
      - lnd1:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd.conf:ro
  lnd2:
    <<: *lnd
    command: --configfile=/etc/lnd.conf --cluster.id=lnd2
    volumes:
      - lnd2:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd.conf:ro
  lnd3:
    <<: *lnd
    command: --configfile=/etc/lnd.conf --cluster.id=lnd3
    volumes:
      - lnd3:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - ./lnd.conf:/etc/lnd.conf:ro
  haproxy:
    image: haproxy:3.0-alpine
    restart: always
    ports: ["10.20.0.5:10009:10009", "10.20.0.5:8080:8080", "9735:9735"]
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro

secrets:
  wallet:
    file: ./wallet-password.txt

volumes:
  etcd1:
  etcd2:
  etcd3:
  lnd1:
  lnd2:
  lnd3:
