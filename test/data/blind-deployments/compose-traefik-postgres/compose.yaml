x-lnd: &lnd
  image: lightninglabs/lnd:v0.19.3-beta
  restart: always
  stop_grace_period: 2m
  secrets:
    - wallet_password
  environment:
    BITCOIND_RPCPASS: ${BITCOIND_RPCPASS}
    PGPASSWORD: ${POSTGRES_PASSWORD}
    SSL_CERT_FILE: /etcd-tls/ca.crt
  depends_on:
    postgres:
      condition: service_healthy
  # Traefik skips containers that are not healthy, and only the leader is healthy.
  healthcheck:
    test: [CMD-SHELL, "lncli --tlscertpath=/tls/tls.crt state | grep -q SERVER_ACTIVE"]
    interval: 3s
    timeout: 3s
    retries: 2
  labels:
    traefik.enable: "true"
    traefik.tcp.routers.grpc.entrypoints: grpc
    traefik.tcp.routers.grpc.rule: HostSNI(`*`)
    traefik.tcp.routers.grpc.service: grpc
    traefik.tcp.services.grpc.loadbalancer.server.port: "10009"
    traefik.tcp.routers.rest.entrypoints: rest
    traefik.tcp.routers.rest.rule: HostSNI(`*`)
    traefik.tcp.routers.rest.service: rest
    traefik.tcp.services.rest.loadbalancer.server.port: "8080"
    traefik.tcp.routers.p2p.entrypoints: p2p
    traefik.tcp.routers.p2p.rule: HostSNI(`*`)
    traefik.tcp.routers.p2p.service: p2p
    traefik.tcp.services.p2p.loadbalancer.server.port: "9735"

services:
  lnd-blue:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --db.postgres.dsn=postgresql://lnd@postgres:5432/lnd?sslmode=disable
      - --cluster.id=lnd-blue
    volumes:
      - lnd-blue:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - /srv/lnd/etcd-tls:/etcd-tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  lnd-green:
    <<: *lnd
    command:
      - --configfile=/etc/lnd/lnd.conf
      - --db.postgres.dsn=postgresql://lnd@postgres:5432/lnd?sslmode=disable
      - --cluster.id=lnd-green
    volumes:
      - lnd-green:/root/.lnd
      - /srv/lnd/tls:/tls:ro
      - /srv/lnd/etcd-tls:/etcd-tls:ro
      - ./lnd.conf:/etc/lnd/lnd.conf:ro

  traefik:
    image: traefik:v3.6
    restart: always
    command:
      - --providers.docker=true
      - --providers.docker.exposedbydefault=false
      - --entrypoints.grpc.address=:10009
      - --entrypoints.rest.address=:8080
      - --entrypoints.p2p.address=:9735
    ports:
      - "9735:9735"
      - "10009:10009"
      - "8080:8080"
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro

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

secrets:
  wallet_password:
    file: /srv/lnd/wallet-password

volumes:
  lnd-blue:
  lnd-green:
  postgres:
