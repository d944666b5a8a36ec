#!/usr/bin/env bash
# Runs lnd, and kills it when it loses its election key, or just before that key's lease can expire.
# It uses SIGKILL, because an old leader that shuts down or is fenced can make a peer force close a channel.
#
#   watchdog.sh lnd [FLAG ...]    The command must be lnd itself, or a script that ends with `exec lnd`.
#
#   WATCHDOG_ID         lnd's cluster.id. Default: the host name
#   WATCHDOG_PREFIX     lnd's cluster.etcd-election-prefix. Default: /leader/
#   WATCHDOG_NAMESPACE  lnd's db.etcd.namespace. Default: none
#   ETCDCTL_ENDPOINTS   Every etcd member. etcdctl also reads ETCDCTL_CACERT, _CERT, _KEY, _USER and _PASSWORD.
#
# It needs Linux, bash 5, etcdctl 3.4 or newer, and a supervisor that restarts it after every exit.
set -u
id=${WATCHDOG_ID:-$HOSTNAME}
prefix=${WATCHDOG_NAMESPACE:-}${WATCHDOG_PREFIX:-/leader/}/
older_keys=''

log() { echo "watchdog: $*" >&2; }

# Sets `now` to the seconds since boot, which setting the date does not change.
read_clock() { IFS=. read -r now _ < /proc/uptime; }

# Some of etcdctl's commands have no timeout of their own.
ask_etcd() { timeout 5 etcdctl "$@" < /dev/null; }

# Prints the election keys that have this node's ID, except for those in `older_keys`.
list_keys() {
  local reply key value
  reply=$(ask_etcd get --prefix "$prefix") || return
  while read -r key && read -r value; do
    [[ $value != "$id" || $older_keys == *"$key"* ]] || echo "$key"
  done <<< "$reply"
}

# Prints lines of "DEADLINE REASON", which say when to kill lnd unless another line follows. 0 means now.
follow_lease() {
  local key='' margin=2 reply ttl left
  # An earlier or later process can have the same ID, so follow only the key that appears now.
  until [[ $key ]]; do
    sleep 0.2
    key=$(list_keys) || log "cannot read the election's keys"
  done
  [[ $key != *$'\n'* ]] || { echo "0 another process has just started with the ID $id"; return; }
  log "following $key"

  exec 3< <(while :; do etcdctl watch "$key"; sleep 1; echo; done)
  while kill -0 $$; do
    echo # This makes the reader check the time, which matters after a freeze.
    read_clock
    reply=$(ask_etcd lease timetolive --keys "${key##*/}" 2>&1)
    if [[ $reply == *"already expired"* ]]; then
      echo "0 its lease is gone"
    elif ! [[ $reply =~ TTL\(([0-9]+)s\),\ remaining\((-?[0-9]+)s\) ]]; then
      log "cannot read the lease: ${reply:-etcd did not answer}"
    elif [[ $reply != *"$key"* ]]; then
      sleep 0.5 # An lnd that has resigned is about to exit by itself.
      echo "0 its key is gone"
    else
      ttl=${BASH_REMATCH[1]} left=${BASH_REMATCH[2]}
      ((ttl >= 10)) || echo "0 its TTL must be at least 10 s"
      ((left <= ttl)) || left=$ttl # etcd can report a huge value while it changes its leader.
      margin=$((2 + ttl / 30))
      echo "$((now + left - margin)) no renewal of its lease was confirmed in time"
    fi
    read -r -t $((margin / 2)) -u 3 # Wait for the next check, or for a change to the key.
  done
}

# Kills lnd at the latest deadline that it has read, even if follow_lease hangs, and at once if that ends.
enforce_deadline() {
  local line
  read_clock
  local deadline=$((now + 30)) reason="no key with the ID $id was confirmed under $prefix; check the WATCHDOG_ variables"
  while read_clock && ((now < deadline)); do
    read -r -t $((deadline - now)) line || { (($? > 128)) || reason="the watchdog has stopped"; break; }
    [[ -z $line ]] || deadline=${line%% *} reason=${line#* }
  done
  kill -KILL "$lnd" 2> /dev/null && log "killed lnd: $reason"
  while kill -0 "$lnd" 2> /dev/null; do sleep 0.1; done
  kill -KILL 0 # End the rest of the guard.
}

(($# > 0)) || { log "no command was given. Usage: watchdog.sh lnd [FLAG ...]"; exit 2; }
older_keys=$(list_keys) || { log "etcdctl cannot read $prefix from ${ETCDCTL_ENDPOINTS:-localhost}, so lnd was not started"; exit 1; }

# lnd is a child, because nothing inside a container can kill its first process.
"$@" <&0 &
lnd=$!
trap 'kill -TERM "$lnd" 2> /dev/null' TERM INT HUP

# The guard gets its own process group, so that it goes on while lnd shuts down after Ctrl-C.
set -m
(set +m; enforce_deadline < <(follow_lease)) &
guard=$!
set +m

# Neither may outlive the other. The exit code is lnd's, which is 137 after a kill.
while kill -0 "$lnd" && kill -0 "$guard"; do wait -n; done 2> /dev/null
kill -KILL "$lnd" 2> /dev/null && log "killed lnd: the watchdog has stopped"
{ kill -KILL -- "-$guard"; wait "$guard"; wait "$lnd"; } 2> /dev/null
