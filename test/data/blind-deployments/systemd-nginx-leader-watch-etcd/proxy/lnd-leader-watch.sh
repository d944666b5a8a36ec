#!/bin/sh
set -u

map=/etc/nginx/lnd-leader.map
current=

while true; do
    for host in lnd01.internal lnd02.internal; do
        state=$(curl -fsS --max-time 2 --cacert /etc/nginx/lnd-ca.crt "https://$host:8080/v1/state" | jq -r .state)
        [ "$state" = SERVER_ACTIVE ] || continue

        if [ "$host" != "$current" ]; then
            echo "default $host;" >"$map.tmp" && mv "$map.tmp" "$map" &&
                nginx -t -q && systemctl reload nginx && current=$host
        fi
        break
    done
    sleep 2
done
