#!/bin/bash
set -euo pipefail
login="lnd_${HOSTNAME##*-}"
password=$(cat "/secrets/$login")
exec bash /etc/lnd/watchdog.sh lnd --configfile=/etc/lnd/lnd.conf \
  --db.postgres.dsn="postgres://$login:$password@pg.elm.example.com:5432/lnd?sslmode=require"
