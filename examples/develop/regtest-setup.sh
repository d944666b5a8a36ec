#!/bin/sh
# Funds alice, and opens a channel to bob. Only the three wrappers differ from a script for Docker.
set -eu
bitcoin_cli() { leaderlab bitcoin-cli --dir .lab -regtest -rpcuser=polar -rpcpassword=secret "$@"; }
alice() { leaderlab lncli --dir .lab --node alice --network regtest --lnddir=/root/.lnd "$@"; }
bob() { leaderlab lncli --dir .lab --node bob -n regtest --rpcserver=bob:10009 "$@"; }

bitcoin_cli -rpcwait -rpcwaittimeout=60 createwallet miner
if [ "$(bitcoin_cli getblockcount)" -lt 101 ]; then
  bitcoin_cli generatetoaddress 101 "$(bitcoin_cli getnewaddress "" legacy)" >/dev/null
fi
address=$(alice newaddress p2wkh | jq -r .address)
bitcoin_cli -named sendtoaddress address="$address" amount=2 fee_rate=25
bitcoin_cli -generate 1 >/dev/null

key=$(bob getinfo | jq -r .identity_pubkey)
alice connect "$key@bob:9735"
alice openchannel "$key" 1000000 500000
bitcoin_cli -generate 6 >/dev/null
alice listchannels | jq -c '.channels[] | {active, commit_fee}'
