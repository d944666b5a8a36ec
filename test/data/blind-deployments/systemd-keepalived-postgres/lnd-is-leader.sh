#!/bin/sh
curl -fsS --max-time 1 --cacert /etc/lnd/tls/ca.crt https://localhost:8080/v1/state |
    grep -q SERVER_ACTIVE
