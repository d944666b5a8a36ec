# Runs one node under the watchdog. Put watchdog.sh and watchdog.env beside this file.
services:
  lnd:
    container_name: lnd
    # lnd's image has bash, but no client for etcd. Use your own version of lnd.
    build:
      dockerfile_inline: |
        FROM lightninglabs/lnd:v0.21.2-beta
        COPY --from=quay.io/coreos/etcd:v3.6.5 /usr/local/bin/etcdctl /usr/local/bin/
        COPY watchdog.sh /usr/local/bin/
    # The script is the container's first process, so lnd ends with it.
    entrypoint: [bash, /usr/local/bin/watchdog.sh, lnd]
    command: [--configfile=/etc/lnd/lnd.conf]
    env_file: watchdog.env
    network_mode: host
    volumes:
      - /etc/lnd:/etc/lnd:ro
      # This node's own lnd directory, which has its certificate and channel.backup.
      - /home/lnd/.lnd:/root/.lnd
      # The watchdog's lease file, which must outlive the container.
      - /run/lnd:/run/lnd
    # lnd exits with code 0 when it loses the leadership.
    restart: always
    stop_grace_period: 5m
