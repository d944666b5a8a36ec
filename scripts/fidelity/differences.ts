/** One difference between leaderlab and the real thing, and what to do about it. */
export interface Difference {
  readonly topic: string;
  readonly here: string;
}

/** Where our etcd differs from etcd 3.6.16, on purpose or because something is missing. */
export const etcdDifferences: readonly Difference[] = [
  {
    topic: "storage",
    here: "In memory. With our own flag --snapshot-on-exit, a graceful stop writes the state to `leaderlab-snapshot.db` in --data-dir, and the next start reads it; after a kill, everything since the last stop is lost. A second server with that flag on the same folder waits until the first has stopped, as etcd does; without it, several may name one folder. The data of a real etcd 3.5 or 3.6 in --data-dir is the state to begin with, and is not changed; after a kill of that etcd it is refused, as its log is not read. The quota is at most what V8's heap has room for: 2 GiB on a machine with 16 GiB, about 56 MiB with --max-old-space-size=96. Beyond it writes get `database space exceeded`. dbSize and dbSizeInUse are computed from the records and within a few per cent of the size of etcd's file.",
  },
  {
    topic: "snapshots",
    here: "Real bbolt files, which etcdctl, etcdutl and etcd read; their files are read here, too. The size differs: ours is as if defragmented. The remaining time of a lease that a real etcd with lease checkpoints saved is not used: each lease gets its whole TTL again.",
  },
  {
    topic: "a lone member",
    here: "It leads from the start: it serves within milliseconds, while etcd first holds a raft election. Learners can be added, updated and removed; none ever catches up, so MemberPromote always refuses. A second voting member is refused (UNIMPLEMENTED); etcd accepts it and then answers no write until that member has started. MoveLeader accepts only the member itself.",
  },
  {
    topic: "several members",
    here: "With --members 3 or `startEtcd({ members: 3 })` every method answers as in a cluster: MemberAdd takes voters and learners, MemberPromote and MoveLeader work, and writes and linearizable reads need a quorum. All members are in one process and share its heap, so each has a part of the quota that one would have. They talk without peer ports, so the peer TLS flags have no effect, and --name, --initial-cluster and Unix sockets are refused. All members share one certificate and one saved state: every start from --data-dir, a snapshot or a dump bootstraps the initial members as a new cluster. A member that was added runs only when a program starts it, under the next free name. A wiped member's bootstrap check reaches its peers even over a cut link. Peer byte counts in /metrics are estimates, and the peer round-trip and disconnect metrics are missing.",
  },
  {
    topic: "requests in a cluster",
    here: "A committed write that exceeds a member's quota raises that member's NOSPACE alarm and succeeds; etcd also stores it, but may report `database space exceeded`. A new leader holds LeaseTimeToLive until its first commit; etcd may answer from its old state. A member that is behind catches up before it checks a newer token, even if it has not applied `auth enable` yet; etcd then answers `user name is empty`. A member with 100,000 writes or 256 MiB in progress (less with a small heap) answers `too many requests`, and a leader with that much uncommitted drops proposals; etcd has no such limits. Removing the last voter is refused even with --strict-reconfig-check=false.",
  },
  {
    topic: "graceful stop",
    here: "After SIGTERM clients get etcd's GOAWAY, and open calls go on for up to 1 s; without any, it takes less than 0.1 s. etcd 3.6 takes 7 s while any client has an open stream (lnd, `etcdctl watch`, a lease that is kept alive), and 1 s while one stays connected. In a scenario, `etcdDown` with `stopMs: 7000` takes as long.",
  },
  {
    topic: "lease expiry",
    here: "A lease ends exactly on time; in etcd up to 0.5 s later. Neither ends it earlier.",
  },
  {
    topic: "auth",
    here: "A simple token ends exactly on time; in etcd up to a second later. A token with a future index is refused at once; etcd waits for that index. RSA keys for JWT need 2048 bits. A key file that cannot be parsed is refused in other words. A login fails after 100 attempts if users and roles change during each comparison of its password. Without an Accept header and with --client-cert-auth, etcd's gateway acts as the user of the server's own certificate; ours acts without a user.",
  },
  {
    topic: "watch",
    here: "Past events are sent at once, not at the next tick of 100 ms; progress notifications have no jitter.",
  },
  {
    topic: "ties in a sort",
    here: "Of more than 12 equal sort keys, ours are ordered by key; in etcd their order is undefined.",
  },
  {
    topic: "requests that end etcd",
    here: "Four requests make etcd 3.6.16 panic: a transaction that deletes an open range and then puts one of its keys with ignore_value or ignore_lease (ours: `etcdserver: key not found`); a compaction at exactly a revision that deleted a key and put it again (works here); an alarm with an unknown action (ours: INVALID_ARGUMENT); an invalid peer URL for a member that has not started (ours: `etcdserver: given member URLs are invalid`).",
  },
  {
    topic: "gRPC framing",
    here: "A call that ends with its headers, without a DATA frame, is answered; etcd leaves it open until its deadline. A ping by which grpc-go measures a connection is answered with the next reply, or after 50 ms. On an address for HTTP only, TLS negotiates HTTP/1.1. Under TLS, a percent-encoded path is not decoded before the lookup. Under TLS, a call with a header of more than 64 KiB is not answered, and its connection serves no other; etcd accepts 1 MiB. Under TLS, a call that arrives behind its client's GOAWAY is answered; etcd ignores it. When the server stops, calls under TLS are cut; etcd ends them without a status.",
  },
  {
    topic: "deep nesting",
    here: "Transactions nested deeper than 500 levels are refused when they are decoded. etcd's own limit, --max-txn-ops, is lower unless it was raised.",
  },
  {
    topic: "HTTP endpoints",
    here: "/debug/pprof does not exist, even with --enable-pprof. /debug/vars has those of Go's memory statistics that Node has, too.",
  },
  {
    topic: "metrics",
    here: "etcd's series with its labels and buckets and true values, except: no `go_*`, as there is no Go (`etcd_server_go_version` says so); no `etcd_debugging_store_reads_total` and `…_writes_total`, as there is no v2 store. Series about a disk, peers or a proxy stay at 0. The HELP lines are our own. Only the text format, not Prometheus' protobuf.",
  },
  {
    topic: "election and lock services",
    here: "An observer continues after a compaction of the history that it reads; etcd ends its stream.",
  },
  {
    topic: "logs",
    here: "etcd's format, the messages that tools wait for, and every line about the configuration, but not every other line. `caller` is the place in etcd's source, for lines that have one. Errors have no `stacktrace`; nothing is sampled. --log-outputs=systemd/journal is refused; --enable-log-rotation is checked, but nothing rotates. Slow requests are not logged (--warning-unary-request-duration).",
  },
  {
    topic: "configuration",
    here: "The value of an unrecognized ETCD_* variable is not logged if its name contains PASSWORD or SECRET. The data directory is only created for the certificate of --auto-tls and for snapshots. An --initial-cluster of several members (use --members), --discovery-*, `etcd gateway` and `etcd grpc-proxy` are refused by name. Invalid YAML is refused, some rare errors in our own words. An advertised default of localhost stays that way; etcd may replace it with the machine's address.",
  },
  {
    topic: "TLS",
    here: "A refused client (no certificate, an unknown authority, a name that is not allowed) is disconnected after the handshake, without an alert. The log has neither the versions and suites that a client offered nor the address of one that disconnected during the handshake. Only the client's own certificate is looked up in --client-crl-file, not its chain. Invalid certificate files are reported before `ready to serve client requests`.",
  },
];

/** Where our lnd differs from lnd master of August 2026 (0.21.99-beta). */
export const lndDifferences: readonly Difference[] = [
  {
    topic: "what it is",
    here: "It speaks no peer protocol and no gossip. Nodes of one lab (`leaderlab up --peers`, `startNetwork`) share a simulated regtest chain and its channels. A node alone behaves like lnd with `nochainbackend`, also with btcd and bitcoind; with neutrino it stays in RPC_ACTIVE, like lnd without peers.",
  },
  {
    topic: "services",
    here: "A call that is not served passes the same checks of state and macaroon as in lnd, and then fails with UNIMPLEMENTED, `unknown method …`; over REST with 501. WalletKit.SubmitPackage and XCreateAccount, and the fields that patch releases of 0.21 added for leases, are unknown in every version.",
  },
  {
    topic: "payments",
    here: "They pass the channels of the lab, with fees, reserves and time locks. As long as a network has no channel, and always between processes (`--sim.lightning-network`), every node reaches every other directly: any amount arrives, without a fee, over a made-up route of one hop. There are no onions, and blinded paths are not encrypted: see [payments.md](payments.md#differences-from-lnd). A payment whose payee stops remains in flight until the payee or its successor is back; blocks end it only while its payee is there.",
  },
  {
    topic: "channels",
    here: "Both sides agree at once, without delays for each hop. The fee of a commitment is 500 sat per 1000 weight units. What is locked when a channel is closed goes back to its payer first; there are no transactions for it on the chain. Who is paid on a forced close gets an ordinary output. Pending channels are limited only when --maxpendingchannels is given. Both sides of a zero-conf channel use one alias, and routes keep using it. Every node of the lab is in every graph, even without a channel. More in [channels.md](channels.md). Of two leaders with one wallet, the last one to start or to pay has the connections to the peers; the real ones take them from each other all the time.",
  },
  {
    topic: "chain",
    here: "regtest with real blocks and signed transactions, in the memory of the lab. Mined coins can be spent at once, nothing is ever reorganized, and every fee is enough: the estimate for any target is 1 sat/vbyte. Signatures must be present, but are not verified. Only BumpFee replaces a transaction, and only its own.",
  },
  {
    topic: "large gRPC requests",
    here: "Of a message larger than 64 KiB, the rest is read after the state and the macaroon have been checked; lnd reads the whole message of a unary call first. A client that only offers HTTP/1.1 by ALPN is refused in the TLS handshake, not right after it.",
  },
  {
    topic: "REST",
    here: "Of several invalid query parameters, the error names the first; in lnd a random one.",
  },
  {
    topic: "on-chain wallet",
    here: "The default account, and `imported` for ImportTapscript (in balances, coins and transactions). Addresses are those of lnd for the same seed. Leases of coins, labels, imported scripts and changes of the announcement are kept by the lab, not in the database.",
  },
  {
    topic: "databases",
    here: "bolt (one file in our own format, which lnd cannot open, used by one node at a time), etcd and postgres. sqlite is refused by name: only Node 22.5 and later have it (node:sqlite), and it is for a single node like bolt, so it would show nothing new. In etcd the keys have lnd's layout, and in Postgres the tables have lnd's names; the rest is our own, and lnd cannot open it. --db.postgres.*-with-global-lock is accepted without effect. `leaderlab up --db postgres` without a DSN runs PGlite, which runs one transaction at a time.",
  },
  {
    topic: "wallet",
    here: "The seed is a real aezeed, and the identity is the one lnd derives from it. Passwords are stored as a scrypt hash at a lower cost than lnd's, so unlocking takes about 50 ms. InitWallet with an extended key or watch-only accounts is refused by name. A wallet made from an existing seed does not rescan the chain.",
  },
  {
    topic: "timing",
    here: "25 ms to open the database, 150 ms from UNLOCKED to RPC_ACTIVE, 50 ms to SERVER_ACTIVE, as in lnd's builds for integration tests. A normal lnd takes about 0.9 s.",
  },
  {
    topic: "files",
    here: "tls.cert, tls.key, the eight macaroons, and channel.backup, which names the channels but has none of their keys. No logs.",
  },
  {
    topic: "TLS to Postgres",
    here: "`require`, `verify-ca` and `verify-full` work, with `sslrootcert`, `sslcert` and `sslkey` from the DSN only. `prefer` and `allow` connect without TLS. Errors about certificates are shorter than lnd's.",
  },
  {
    topic: "silent Postgres",
    here: "A shutdown waits at most 30 s for the database, even without `--db.postgres.timeout`.",
  },
  {
    topic: "REST request bodies",
    here: "A JSON body with more than 1,000,000 values is refused.",
  },
  {
    topic: "Signer",
    here: "Schnorr signatures are valid, but not byte for byte lnd's. Without `key_loc`, SignOutputRaw finds the wallet's addresses and about the last 250 keys that the process derived; DeriveSharedKey searches 200 keys of a family. Malformed transactions and signatures are refused in other words.",
  },
  { topic: "ports", here: "No port for Lightning peers (--listen)." },
  {
    topic: "end of SubscribeState over REST",
    here: "The connection is closed; lnd often sends one more line with an error first.",
  },
  { topic: "health checks", here: "Only that of the leader." },
  {
    topic: "configuration",
    here: "The guide's `--db.etcd.certfile`, `--db.etcd.keyfile` and a missing network are accepted with a warning; --sim.strict refuses them. Host names are not looked up while flags are read.",
  },
  {
    topic: "lncli",
    here: "The commands for what is simulated (see `lncli --help`) print what the real ones print; other commands are refused by name. The help texts are our own, and so are the errors for invalid JSON and the questions of openchannel --psbt. Ctrl-C at a question ends the command at once. --profile, --socksproxy and the backup flags of create are refused by name. The real lncli works with a simulated node, too; that of 0.18 reports every refusal as `Wallet is encrypted`.",
  },
];

/** Why lnd's calls are refused that are refused: each by the first row that names it. */
export const lndRefusals: readonly { readonly calls: RegExp; readonly reason: string }[] = [
  { calls: /OnionMessage/, reason: "there are no onions" },
  {
    calls: /BumpForceCloseFee|RemoveTransaction/,
    reason: "every transaction is confirmed in the next block, so none gets stuck",
  },
  { calls: /LocalChanAlias/, reason: "each side has one fixed alias for a channel" },
  { calls: /WalletKit\.Import/, reason: "the wallet has one account, from its own seed" },
  {
    calls: /MissionControl/,
    reason:
      "mission control has lnd's default settings, and learns only from the node's own payments",
  },
  { calls: /^Autopilot\./, reason: "no channel opens by itself" },
  { calls: /Delete/, reason: "a lab's history is short; it goes with the lab" },
];
