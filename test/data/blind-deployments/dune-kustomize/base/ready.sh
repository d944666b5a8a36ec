#!/bin/sh
state=$(curl -fsk --max-time 3 https://localhost:8080/v1/state | jq -r .state)
case "$state" in
  RPC_ACTIVE|SERVER_ACTIVE) exit 0 ;;
  *) echo "lnd is not serving: $state"; exit 1 ;;
esac
