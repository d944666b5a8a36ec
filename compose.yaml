# An etcd, three simulated lnd nodes that compete for leadership, and a proxy to the one that serves:
#   docker compose up
#   curl -sk https://localhost:8080/v1/state
#   docker compose kill lnd-1      another node takes over within 15.5 s
#   docker compose start lnd-1
# Simulated nodes have no peer port. The peers of a real lnd must reach the leader too: see `leaderlab generate haproxy`.
name: leaderlab

x-lnd: &lnd
  image: leaderlab:local
  # A leader that loses its lease exits; started again, it waits for its turn.
  restart: unless-stopped
  depends_on:
    etcd: { condition: service_healthy }
    certificate: { condition: service_completed_successfully }
  volumes: ["tls:/tls:ro"]
  # Short timings, for quick failovers in a demo. A leader that loses etcd serves next to its successor for up to a
  # minute, and an etcd outage of 2 s can restart it. `leaderlab timing compose.yaml` shows more.
  # Data in etcd saves this demo a Postgres. A real node belongs on Postgres, because lnd will deprecate this backend.
  command: >-
    lnd --bitcoin.regtest --noseedbackup --rpclisten=0.0.0.0:10009 --restlisten=0.0.0.0:8080
    --tlscertpath=/tls/tls.cert --tlskeypath=/tls/tls.key
    --db.backend=etcd --db.etcd.host=etcd:2379 --db.etcd.disabletls
    --cluster.enable-leader-election --cluster.leader-elector=etcd
    --cluster.etcd-election-prefix=/lnd/leader/ --cluster.leader-session-ttl=10
    --healthcheck.leader.interval=4s --healthcheck.leader.timeout=2s
  # The healthcheck's `timeout` leaves an orphan after every run, which an init process reaps.
  init: true
  # Healthy is the node that serves.
  healthcheck:
    test: [CMD, sh, -c, "timeout 4 lncli --network=regtest --tlscertpath=/tls/tls.cert state | grep -qE '\"state\": *\"SERVER_ACTIVE\"'"]
    interval: 5s
    timeout: 5s
    retries: 2

volumes:
  tls:

services:
  # All nodes share one TLS certificate, so that clients keep trusting lnd after a failover.
  certificate:
    image: alpine/openssl:3.5.4
    volumes: ["tls:/tls"]
    entrypoint:
      - sh
      - -c
      - >-
        test -f /tls/tls.key ||
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=lnd
        -addext subjectAltName=DNS:proxy,DNS:localhost,IP:127.0.0.1 -keyout /tls/tls.key -out /tls/tls.cert &&
        chown 1000 /tls/tls.key

  etcd:
    build: .
    image: leaderlab:local
    # lnd's transactions are larger than etcd's defaults allow.
    command: >-
      etcd --listen-client-urls=http://0.0.0.0:2379 --advertise-client-urls=http://etcd:2379
      --max-txn-ops=16384 --max-request-bytes=104857600
    healthcheck:
      test: [CMD, wget, -qO-, "http://127.0.0.1:2379/health"]
      interval: 1s
      retries: 30

  # The host name is the node's --cluster.id: each must have its own.
  lnd-1: { <<: *lnd, hostname: lnd-1 }
  lnd-2: { <<: *lnd, hostname: lnd-2 }
  lnd-3: { <<: *lnd, hostname: lnd-3 }

  proxy:
    image: leaderlab:local
    depends_on:
      etcd: { condition: service_healthy }
    command: >-
      proxy --grpc 0.0.0.0:10009 --rest 0.0.0.0:8080 --admin 0.0.0.0:9110
      --node lnd-1=lnd-1:10009:8080
      --node lnd-2=lnd-2:10009:8080
      --node lnd-3=lnd-3:10009:8080
      --etcd http://etcd:2379
    ports: ["127.0.0.1:10009:10009", "127.0.0.1:8080:8080", "127.0.0.1:9110:9110"]
    healthcheck:
      test: [CMD, wget, -qO-, "http://127.0.0.1:9110/live"]
      interval: 5s
