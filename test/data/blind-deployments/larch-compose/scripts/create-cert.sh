#!/bin/sh
set -eu
cd "$(dirname "$0")/.."
mkdir -p tls
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 825 \
  -subj /CN=ln.larch.example.com -addext subjectAltName=DNS:ln.larch.example.com,DNS:localhost,IP:127.0.0.1 \
  -keyout tls/tls.key -out tls/tls.crt
