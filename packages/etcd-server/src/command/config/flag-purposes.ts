/** Our descriptions of flags for `--help`; a flag without one is explained by its name. */
export const flagPurposes: { readonly [flag: string]: string } = {
  name: "The member's name.",
  "data-dir":
    "Where --auto-tls keeps its certificate, and --snapshot-on-exit the state; that of a real etcd here is what it begins with.",
  "heartbeat-interval": "Milliseconds; with --election-timeout it bounds the shortest lease.",
  "election-timeout": "Milliseconds; one and a half of them are the shortest lease.",
  "listen-client-urls":
    "Where clients come: http, https, unix and unixs, separated by commas. gRPC and HTTP, or gRPC alone beside --listen-client-http-urls.",
  "listen-client-http-urls":
    "Where HTTP clients come; --listen-client-urls serves gRPC alone then.",
  "max-txn-ops": "How many operations a transaction may have.",
  "max-request-bytes": "How large a request may be.",
  "max-concurrent-streams": "How many calls a connection may have open at a time.",
  "grpc-keepalive-min-time": "A client that pings more often is disconnected; 0 means 5 minutes.",
  "grpc-keepalive-interval": "After so long a silent connection is pinged; 0 turns it off.",
  "grpc-keepalive-timeout": "So long the answer to a ping may take; 0 turns pings off.",
  "enable-grpc-gateway": "Whether JSON is served under /v3.",
  "initial-advertise-peer-urls": "Part of what the ids of member and cluster are made of.",
  "initial-cluster": "The members, `name=url,…`: this one alone.",
  "initial-cluster-state": "`new`; there is no other member that an `existing` cluster could have.",
  "initial-cluster-token": "Part of what the ids of member and cluster are made of.",
  "advertise-client-urls": "What member list says of the client URLs.",
  "auto-compaction-mode":
    "`periodic`: keep history for a period, `revision`: keep a number of revisions.",
  "auto-compaction-retention":
    "How much history is kept: hours, a duration such as 5m, or revisions; 0 keeps all.",
  "cert-file": "The certificate of https and unixs; read again when it has changed.",
  "key-file": "The key of https and unixs; read again when it has changed.",
  "client-cert-auth": "Refuse clients without a certificate.",
  "client-cert-file": "Looked at, and not used: no peer is dialled.",
  "client-key-file": "Looked at, and not used: no peer is dialled.",
  "client-crl-file": "Revoked client certificates, DER; read for each connection.",
  "client-cert-allowed-hostname": "Names of which a client's certificate must have one.",
  "trusted-ca-file": "Who signs the certificates of clients; asks every client for one.",
  "auto-tls": "Make a key and a certificate for https and unixs.",
  "self-signed-cert-validity": "Years that the certificate of --auto-tls is valid.",
  "cipher-suites": "Go's names of the suites of TLS 1.2 to offer.",
  "tls-min-version": "TLS1.2 or TLS1.3.",
  "tls-max-version": "TLS1.2 or TLS1.3.",
  "listen-metrics-urls": "Where monitoring alone comes.",
  metrics: "`extensive`: /metrics has how long calls took, too.",
  logger: "`zap` is the only one.",
  "log-outputs": "`stderr`, `stdout`, and files, separated by commas.",
  "log-level": "debug, info, warn, error, panic or fatal.",
  "log-format": "`json` or `console`.",
  "watch-progress-notify-interval": "How often a watcher that asked for it gets progress.",
  members:
    "How many members the cluster has, up to 7, all in this process. The first listens on the port of --listen-client-urls and the others on the next ones; by default on 2379, 22379, 32379 …",
  control:
    "The port of 127.0.0.1 on which time, faults, links, keys and leases are controlled, as in the playground; 0 picks a free one, which the ready file names. `leaderlab time`, `fault` and others take it as --api.",
  "ready-file":
    "Write this file when clients can connect: JSON with `endpoint`, `endpoints` with one for each member, and the `control` of --control.",
  "snapshot-on-exit":
    "leaderlab's own: write the state into leaderlab-snapshot.db in --data-dir at a graceful stop, and begin with it at the next start.",
};
