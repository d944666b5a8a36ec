#!/bin/sh
# Run once before the first start. All nodes use this key pair.
set -eu
mkdir -p secrets
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1825 \
  -subj /CN=lnd -keyout secrets/tls.key -out secrets/tls.cert \
  -addext 'subjectAltName=DNS:localhost,IP:127.0.0.1,DNS:lnd.pay.internal,IP:172.16.8.10'
