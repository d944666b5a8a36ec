x-lnd: &lnd
  image: lightninglabs/lnd:v0.19.3-beta
  restart: unless-stopped
  stop_grace_period: 2m
  secrets:
    - wallet_password
  environment:
    BITCOIND_RPCPASS: ${BITCOIND_RPCPASS}
    SSL_CERT_FILE: /etcd-tls/ca.crt

services:
  lnd-0:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd-0
    volumes:
      - lnd-0:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - /srv/lnd/etcd-tls:/etcd-tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  lnd-1:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd-1
    volumes:
      - lnd-1:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - /srv/lnd/etcd-tls:/etcd-tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  lnd-2:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --cluster.id=lnd-2
    volumes:
      - lnd-2:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - /srv/lnd/etcd-tls:/etcd-tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  envoy:
    image: envoyproxy/envoy:v1.31.5
    restart: unless-stopped
    ports:
      - "9735:9735"
      - "10009:10009"
      - "8080:8080"
    volumes:
      - ./envoy.yaml:/etc/envoy/envoy.yaml:ro

secrets:
  wallet_password:
    file: /srv/lnd/wallet-password

volumes:
  lnd-0:
  lnd-1:
  lnd-2:
