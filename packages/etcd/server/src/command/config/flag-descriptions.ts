/** Descriptions for `--help`. Flags that are not listed here show only their type. */
export const flagDescriptions: { readonly [flag: string]: string } = {
  name: "The member's name.",
  "data-dir":
    "Directory for the --auto-tls certificate and the --snapshot-on-exit state. If it holds a real etcd's data, that is loaded at startup.",
  "heartbeat-interval": "Milliseconds between the leader's heartbeats.",
  "election-timeout":
    "Milliseconds without a heartbeat before a member starts an election. The minimum lease TTL is 1.5 times this.",
  "listen-client-urls":
    "Comma-separated http, https, unix or unixs URLs for client traffic. They serve gRPC and HTTP, or only gRPC if --listen-client-http-urls is set.",
  "listen-client-http-urls": "URLs for HTTP clients. --listen-client-urls then serves only gRPC.",
  "max-txn-ops": "Maximum number of operations in a transaction.",
  "max-request-bytes": "Maximum size of a request.",
  "max-concurrent-streams": "Maximum number of concurrent calls on one connection.",
  "grpc-keepalive-min-time": "A client that pings more often is disconnected; 0 means 5 minutes.",
  "grpc-keepalive-interval": "Idle time after which a connection is pinged; 0 disables pings.",
  "grpc-keepalive-timeout": "How long to wait for the response to a ping; 0 disables pings.",
  "enable-grpc-gateway": "Serve the JSON gateway under /v3.",
  "initial-advertise-peer-urls": "Peer URLs in the member list. They determine the member id.",
  "initial-cluster": "The members, as `name=url`. It may list only this member; see --members.",
  "initial-cluster-state": "Must be `new`. Joining another process's cluster is not supported.",
  "initial-cluster-token": "A token from which the member and cluster ids are derived.",
  "advertise-client-urls": "Client URLs in the member list.",
  "auto-compaction-mode":
    "`periodic` keeps history for a duration, `revision` keeps a number of revisions.",
  "auto-compaction-retention":
    "How much history to keep: hours, a duration such as 5m, or revisions; 0 keeps all.",
  "cert-file": "Server certificate for https and unixs. It is reloaded when it changes.",
  "key-file": "Server key for https and unixs. It is reloaded when it changes.",
  "client-cert-auth": "Require a client certificate.",
  "client-cert-file": "Validated but unused, because there are no peer connections.",
  "client-key-file": "Validated but unused, because there are no peer connections.",
  "client-crl-file": "Certificate revocation list in DER format. It is reread for each connection.",
  "client-cert-allowed-hostname": "Accept only client certificates for one of these host names.",
  "trusted-ca-file": "CA for client certificates. Setting it makes a client certificate mandatory.",
  "auto-tls": "Generate a self-signed certificate for https and unixs.",
  "self-signed-cert-validity": "Validity of the --auto-tls certificate, in years.",
  "cipher-suites": "TLS 1.2 cipher suites to offer, by their Go names.",
  "tls-min-version": "TLS1.2 or TLS1.3.",
  "tls-max-version": "TLS1.2 or TLS1.3.",
  "listen-metrics-urls": "URLs that serve only metrics and health checks.",
  metrics: "`extensive` adds gRPC latency histograms to /metrics.",
  logger: "Must be `zap`.",
  "log-outputs": "Comma-separated list of `stderr`, `stdout` and file paths.",
  "log-level": "debug, info, warn, error, panic or fatal.",
  "log-format": "`json` or `console`.",
  "watch-progress-notify-interval":
    "Interval of progress notifications for watchers that ask for them.",
  members:
    "Number of members to run in this process, up to 7. The first listens on the port of --listen-client-urls and the others on the following ports. Default ports: 2379, 22379, 32379 …",
  control:
    "Port on 127.0.0.1 for the control API (time, faults, links, keys and leases). 0 picks a free port and reports it in the ready file. Pass its URL as --api to `leaderlab time`, `fault` and others. As in a lab, the clock then stops while the process is suspended, so no lease expires.",
  "ready-file":
    "JSON file to write once clients can connect, with `endpoint`, `endpoints` (one per member) and, with --control, `control`.",
  "snapshot-on-exit":
    "Save the state to leaderlab-snapshot.db in --data-dir on a graceful stop, and load it at the next start.",
};
