#!/bin/sh
# Usage: ./install.sh HOST SECRETS_DIR
set -eu
install -d /etc/lnd
install -g lnd -m 640 "hosts/$1/lnd.conf" "hosts/$1/watchdog.env" /etc/lnd/
install -g lnd -m 640 "$2/tls.crt" "$2/tls.key" "$2/wallet-password" /etc/lnd/
install bin/watchdog.sh /usr/local/bin/
install -m 644 systemd/lnd.service /etc/systemd/system/
systemctl daemon-reload
systemctl enable --now lnd
