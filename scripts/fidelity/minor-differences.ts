import type { Differences } from "./differences.ts";

/**
 * The differences that are unlikely to change a test's outcome, by section of docs/fidelity.md.
 * Links are relative to docs/, so that an entry can move to the manual unchanged.
 */
export const minorDifferences: Readonly<Record<string, Differences>> = {
  lnd: {
    Peers: "ConnectPeer [ignores the host](reference/payments.md#connect-peers).",
    "Two leaders":
      "An old leader makes late writes only for payments. A node that is partitioned from etcd also fails to notice that its peers have disconnected.",
    "Watchdog and fence":
      "The simulated [watchdog](reference/watchdog.md#in-a-lab) has no setting for its start timeout. While the watchdog waits for etcd, a simulated node reports `WAITING_TO_START`, and exits with 1 if it is stopped. The real script has not started lnd at that point, and exits with 0. The simulated fence waits 3 s for the old leader only if the lab has a watchdog too, and the real one always does. In a handover, the simulated watchdog never dies with lnd, and its calls to etcd take milliseconds because it starts no etcdctl. It always knows lnd's lease, whereas the real one leaves a lease to expire until it has found the key. If another process has joined with the same ID, it leaves the lease only while that key exists, and a planned stop still kills lnd. It never turns the handover off, for example for a wrapper or a read-only etcd role.",
    "A lost chain backend":
      "While [bitcoind is stopped](reference/lab.md#a-lost-chain-backend), every version follows one recording of lnd 0.21.2, and lnd's source for related calls. Other calls answer as usual, and a node still sees the transactions that its peers publish. A waiting call goes on as soon as bitcoind is back. Real lnd waits for its next retry, and can then get bitcoind's error -28 while that starts.",
    "An old chain tip":
      "While the tip is older than two hours, real lnd reports `synced_to_chain` as false, accepts no channels, and stays in RPC_ACTIVE when it starts.",
    "Other faults at a point":
      "A [`reboot`](reference/sweep.md#faults) answers with lnd's startup errors, but the node keeps running, and its port never closes. A `disconnect` is not injected into `SettleInvoice` and `CancelInvoice`, which real lnd also finishes without their caller. A real proxy may close the connection of a REST call, where an `abort` sends an error.",
    SubscribeTransactions:
      "Whether lnd's event already has the transaction's label is a race. A block reward is always announced twice, first as unconfirmed. lnd with bitcoind does so only sometimes.",
    GetTransactions:
      "A node's own force close stays listed as unconfirmed. By its source, lnd drops it when it restarts after the confirmation. The transactions of a block are always in the block's order. By its source, lnd before 0.22 can shuffle them if a response has more than 12.",
    GetNetworkInfo:
      "Every channel counts. Before 0.22, lnd skips some at random, so its counts and sums can be too low.",
    QueryProbability:
      "With `--direct-payments`, any pair of nodes starts at 0.6. lnd returns 0 for a pair without a channel.",
    VerifyMessageWithAddr:
      "A 65-byte signature that yields no key, or an address of an unsupported type, gives `valid: false` where lnd returns an error.",
    Databases: "Only etcd's key layout and Postgres' table names are lnd's.",
    "Lease IDs":
      "On real sockets, a node chooses a lease ID that begins with `1ead1ab0`, where lnd lets etcd choose. On an external etcd, it first makes a few reads, to [look for a real node's data](reference/simulated-lnd.md#a-real-nodes-data).",
    "Calls to etcd":
      "Outside the start, the shutdown and GetInfo, a node makes fewer reads than lnd, over three connections instead of six.",
    Postgres:
      "Transactions have fewer statements than lnd's, so a restart of Postgres under traffic shuts a node down with a different probability. With `--db.use-native-sql`, invoices and payments are in one key-value table, `nativesql_kv`, instead of lnd's relational tables, and the graph stays in `channeldb_kv`. The Postgres of a lab without a folder (PGlite) runs one transaction at a time. In a stored lab, each node's writing transactions take turns, so they never conflict.",
    "Native SQL's invoices and payments":
      "Releases before 0.21 have [the behaviour of 0.21](reference/simulated-lnd.md#native-sql) for whatever data it keeps in native SQL. AMP payments are replayed in the order of their settlement, where lnd's query defines no order. lnd also sends new AMP payments to a stream whose `settle_index` is too high, which a simulated node does not.",
    "Postgres DSNs":
      "`channel_binding=require` acts like `prefer`, and `sslsni` and the protocol versions have no effect. A URL may list several IPv6 addresses, which lnd 0.21 refuses.",
    "etcd lost during a start":
      "Once its wallet is loaded, a starting node gives up at the first 30 s timeout. lnd can keep going through more than three such timeouts.",
    "Health checks":
      "With an interval of 0, the leader check runs continuously. Judging by its source, real lnd would panic.",
    Wallet:
      "Passwords are hashed at a lower scrypt cost than lnd's. A wallet has at most 100 named accounts, and ListAccounts omits key families above 255. Named accounts, coin leases, labels, imported scripts and changes to the node announcement are kept by the lab, not in the database.",
    Signer:
      "Schnorr signatures are valid, but not byte for byte lnd's. Without `key_loc`, SignOutputRaw finds only the keys of the wallet's addresses and about the last 250 derived keys. DeriveSharedKey searches 200 keys of a family.",
    Files:
      "A node does not write lnd's log files, and GetDebugInfo returns the last 1,000 lines. In a stored lab's cluster, it reports `db.backend` as `shared`, a value that lnd does not have.",
    gRPC: "Only the first 64 KiB of a message are read before the state and macaroon checks. A client that offers only HTTP/1.1 is rejected during the TLS handshake, not after it.",
    REST: "A body has at most 1,000,000 JSON values. `--http-header-timeout` applies only to a connection's first request. SubscribeState ends without the error line that lnd often sends.",
    "Integer overflow":
      "Responses may differ where a negative number, NaN or a value above 2^53 makes lnd's arithmetic wrap around or lose precision.",
    Configuration:
      "The flags of lnd's test builds only cause a warning, except with `--sim.strict`. Host names are not resolved while flags are parsed.",
    "Refused flags":
      "A setting of mission control that is out of range is refused at once; lnd exits after it is unlocked.",
    lncli:
      "The help and the PSBT prompts are our own. The spacing of its JSON does not follow the version. Against a simulated node, the real lncli 0.18 reports every refused call as `Wallet is encrypted`.",
    Versions:
      "`lncli` and the database's format are those of the newest release in every version. A REST route that a version lacks fails with 404, or 501 if the path exists with another verb. An unknown request field is ignored, except in a JSON body (400). Most changes to the sweeper and to gossip are not simulated.",
    "Startup costs":
      'A takeover writes, so it fails under NOSPACE. A node that starts quickly skips most of a takeover\'s reads if its database answers within 5 ms. Scenarios from version 2 on make every call. `sim`, `check`, `timing` and "Your cluster" replace most reads with a delay, which leaves out the time that etcd needs to reach a quorum. `rpcError` and `rpcDelay` can miss those reads, and in `sim` and `check` a starting node notices a fault only after the delay.',
    "Chain notifier":
      "It finds a past transaction by its txid whatever the height hint, as lnd does only if its backend has a transaction index. Before 0.22, its height hints follow lnd's release notes, not a recording.",
  },
  Payments: {
    "Channel updates": "Their signatures are zeros.",
    Offers:
      "No onion messages are sent. The counterparty asks for the invoice as it pays, routes as for a keysend, and is not limited to ten requests a second. For an offer that is cut off, `DecodeOffer` does not name the unfinished field.",
    "Blinded paths":
      "A payment over a path that states too low a fee fails at once, whereas on real lnd it stayed in flight. The paths are masked, not encrypted, and the shortest are offered instead of the most probable.",
    "Repeated forwards":
      "On older releases, an interceptor gets [a repeat](reference/payments.md#repeated-forwards) of an HTLC only while the outgoing HTLC is pending. After a force close, it gets pending HTLCs again, which real lnd does only from 0.20.2 and 0.21.1 on. Without an interceptor, a reconnect never fails an HTLC that is close to its expiry. If the interceptor fails or settles a repeat and the payer then restarts, the outgoing HTLC stays pending, whatever the payee does.",
    "After a restart":
      "Mission control is rebuilt from the stored payments, so it forgets deleted ones.",
    "Mission control":
      "QueryMissionControl lists its pairs in a fixed order. By its source, lnd's order varies.",
  },
  Channels: {
    Updates:
      "The commitment fee rate is 500 sat per 1,000 weight units, unless the lab has a fee rate.",
    Aliases: "Both sides of a zero-conf channel use the same alias, and routes keep using it.",
    "Cooperative closes":
      "After [a failed negotiation](reference/payments.md#close-a-channel), the peers reconnect in one second, and lnd can take longer. A close to an address that is not segwit stalls only that channel; in lnd, the peers also keep disconnecting. If a close pays both shares into one node's wallet, that node's `settled_balance` has only its own; lnd adds both. With rbf-coop-close, only the closing side publishes a transaction; in lnd its peer does too, if it can pay the fee. Between different lnd versions, the closing side decides when the close is final.",
    "Force closes":
      "Without anchors, a node that force closes and then settles an incoming HTLC stops listing that HTLC in `PendingChannels` at once. Real lnd lists it for several more blocks, and keeps the close pending until then. Taproot commitments are spent by key path, so their claims show no preimage. When a dust HTLC fails before a route's last hop, the rest of the route fails too; by its source, lnd leaves that pending.",
    "On-chain sweeps":
      "`--sweeper.*` has no effect. A sweep's fee can differ by a few satoshis. Nodes react to each block before the next is mined; a real node's sweep during `generate 150` needs one more block.",
    Backups:
      "They restore even a channel that the node has abandoned, whereas real lnd restores only into a database that has never had the channel.",
  },
  bitcoind: {
    Chain:
      "Nodes count as synced at height 0. Every transaction of a disconnected block returns to the mempool, and waits there for its time lock. bitcoind drops those that are locked, and those below the last ten blocks. `generateblock` applies the relay rules for scripts. A block must not leave out a sweep.",
    Network:
      "`addnode` has no effect. The cookie file works beside the password; bitcoind writes none if it has `-rpcpassword`. Core Lightning is untested.",
    Fees: "The minimum relay fee is 1 sat/vbyte, not 0.1. A block takes up to 2,000 transactions, oldest first. `prioritisetransaction` affects only what `generatetoaddress` mines.",
    Wallets:
      'The wallet `""` has at first 5,000 BTC or more. `listwallets` omits it, so that a set-up script goes on to create its own. With `--empty`, calls that name no wallet fail with `No wallet is loaded` until this wallet has coins, or an address from `getnewaddress` or `-generate`. A payment takes the largest coins first.',
    Faucet:
      "On an empty chain, `leaderlab fund` first mines 100 blocks. The faucet's own change does not count towards [the limit on unconfirmed chains](reference/bitcoind.md#methods), and no closing transaction is refused because of that limit. The faucet has one coin for each mature reward. With more unconfirmed payments than that, it refuses to replace or exclude one whose change another has spent.",
    "Raw transactions": "Signature operations do not count towards the size.",
    Results:
      "Descriptors, key paths and the dates of keys are left out. `keypoolsize` is always 4,000, and `unbroadcast` and `initialblockdownload` are always false. `size_on_disk` is 0, and the mempool's `usage` is its serialized size. `validateaddress` locates one mistyped character, not two. `help` prints only usage lines, and the error for dust does not mention that a transaction without a fee may have some.",
  },
  etcd: {
    Storage:
      "Only with [`--snapshot-on-exit`](reference/etcd-server.md#backups) is `--data-dir` locked against a second server. The data of etcd 3.5 and 3.6 can be loaded.",
    Quota:
      "The cap is about 56 MiB with `--max-old-space-size=96`. Writes beyond it fail with `database space exceeded`. `dbSize` and `dbSizeInUse` are computed, and are within a few per cent of etcd's.",
    Snapshots:
      "They are real bbolt files, but always defragmented. A real etcd's lease checkpoints are ignored, so each lease gets its full TTL again.",
    "One member":
      "It leads without an election. Learners never catch up, so MemberPromote fails. Adding a second voter fails with UNIMPLEMENTED; etcd accepts it and blocks writes until it starts. MoveLeader accepts only the member itself.",
    "Several members":
      "With `--members`, they share one heap, certificate and saved state, and every start bootstraps a new cluster. The peer TLS flags have no effect. A member that you add gets the next free name, such as etcd-4, and stays down until you start it. A wiped member learns that it has already been bootstrapped even if it is partitioned from its peers.",
    "Requests in a cluster":
      "A committed write that exceeds a member's quota raises its NOSPACE alarm and succeeds; etcd stores it too, but may report an error. A new leader delays LeaseTimeToLive until its first commit; etcd may respond from its old state. A lagging member catches up before it validates a recent auth token; a real member that has not yet applied `auth enable` returns `user name is empty`. Removing the last voter is refused even with `--strict-reconfig-check=false`.",
    "Extra limits":
      "A member with 100,000 writes or 256 MiB in progress (less with a small heap) returns `too many requests`, and a leader with that much uncommitted data drops proposals. A JSON body has at most 1,000,000 values.",
    "Graceful stop":
      "After SIGTERM, `leaderlab etcd` lets open calls continue for 1 s. Real etcd takes 7 s if a client has an open stream, and 1 s if it is merely connected.",
    Timing:
      "Leases expire exactly on time. In etcd, they are up to 0.5 s late. Simple tokens expire exactly on time; in etcd, up to 1 s late. A watch gets past events at once, not at the next 100 ms tick, and progress notifications have no jitter.",
    Authentication:
      "A token with a future index is rejected; etcd waits for that index. With `--client-cert-auth` and no Accept header, the gateway acts without a user; etcd's acts as the user of the server's certificate.",
    Sorting: "Ties are ordered by key; in etcd, their order is undefined above 12 results.",
    "Requests that crash etcd":
      "Three requests that crash etcd get an error here: a transaction that deletes an open range and puts one of its keys with `ignore_value` or `ignore_lease`, an alarm with an unknown action, and an invalid peer URL for a member that has not started. A compaction at a revision that deleted a key and put it again succeeds here; etcd crashes when that key is next read.",
    "gRPC framing":
      "A call without a DATA frame gets a response; etcd leaves it open. The pings with which grpc-go estimates bandwidth are acknowledged up to 250 ms late.",
    "gRPC over TLS":
      "Percent-encoded paths are not decoded. A header above 64 KiB stalls its connection; etcd accepts 1 MiB. A call after the client's GOAWAY is served; etcd ignores it. A stop aborts open calls; etcd ends them without a status. An HTTP-only address negotiates HTTP/1.1.",
    TLS: "A rejected client is disconnected after the handshake, without an alert. `--client-crl-file` applies to the client's certificate, not its chain.",
    Metrics:
      "The `go_*` series, the v2 store's reads and writes, and peer round trips and disconnects are missing. Series about disk writes or a proxy stay at 0, and peer byte counts are estimates. Only the text format is served, with our own HELP lines. There is no `/debug/pprof`, and `/debug/vars` has only the memory statistics that Node has too.",
    Logs: "Logs have the configuration and the messages that tools wait for, but not every line of etcd's: no stack traces, slow requests or details of failed TLS handshakes. They are neither sampled nor rotated, and `--log-outputs=systemd/journal` is refused.",
    Configuration:
      "The data directory is created only for `--auto-tls` and snapshots. The default advertised address stays localhost.",
    Observers:
      "An election's observer continues after a compaction has removed revisions that it has not read. Real etcd ends its stream.",
  },
  "Election library": {
    Waiting:
      "A campaign confirms its own key. Waiters and observers also read the election every 5 s.",
    Sessions: "Each has its own keep-alive stream; in Go, a client's sessions share one.",
    Observers:
      "`observe` continues even if a compaction removes revisions that it has not read yet; in Go, the channel then closes.",
    TLS: "`tls` applies to `http://` endpoints too. A connection to an IP address sends the server name `localhost` and verifies the address; Go sends no name.",
    Proxies:
      "Only lower-case variables are read, including `grpc_proxy`; Go also reads `HTTPS_PROXY` and `NO_PROXY`.",
  },
  "A lab on real lnd": {
    "No route": "`no_route` resets your node's mission control.",
    "Home folder": "btcd creates an empty `~/.btcd`, and keeps nothing in it.",
    Failovers:
      "A fault at a point lets the HTLC of a new payment reach its channel before lnd stops. lnd 0.21.8 and 0.22.0 can leave a payment `IN_FLIGHT` without an HTLC if they stop in between, which the simulation does not show either. Your app sees the same as in a `stall` that never ends.",
    "Peers' invoices":
      "A peer answers an invoice with a routing fee through its interceptor, and its own list shows that invoice as open.",
  },
  Scenarios: {
    "In memory":
      "Passwords get a plain hash, so wallets are not protected, and a seed's words are useless elsewhere. An `admin` step has the server's own permissions, and etcd checks a password in no time.",
    "The simulated network":
      "Its latency is 0.5 ± 0.25 ms each way, unless you pass `startCluster` the option `network`. Up to a latency of 1 ms, a keep-alive on an idle connection without faults is answered at once.",
    "On sockets":
      "`advance` sends no progress notifications in a healthy cluster. An etcd member exits at once after SIGTERM; in memory it keeps open streams for 7 s, as etcd does. `tableLock` is refused because PGlite has one session.",
    "With `--real`":
      "Only the [invariants](reference/faults.md#invariants) about the election's order and the proxy are checked. The `etcd-…` scenarios describe etcd 3.6; 3.4 has no pre-vote by default, and returns some other codes.",
    "With `--compare`":
      "The simulated runs allow up to 4.2 s for key derivation, and 2 s for a process's start. A slower machine shows as a difference in every takeover.",
    "Your cluster":
      "In its runs, a node that exits is restarted, and an invoice goes to the next ready node every 2 s.",
  },
  Kubernetes: {
    Kubelet:
      "Each probe runs once per period, from a random offset. It is not executed again: its result is the one that `check` measured for the node's state. A liveness probe whose program cannot start restarts nothing.",
    "Hung probes":
      "An exec probe that times out lasts until its children have closed their output, for up to 2 minutes more. A Compose healthcheck or a `--command` is assumed to end at its timeout.",
    Services:
      "kube-proxy uses a terminating leader only while no other pod is ready. A load balancer that reads the endpoints itself may drop it at once.",
    "Overloaded machines":
      "While no pod is ready, a disruption budget can refuse the leader's eviction.",
    "Not simulated":
      "Nothing scales a workload, and a lost machine's pod is killed whatever its tolerations. `check` names each scheduling constraint, hook and traffic policy that it leaves out.",
    "Rolling updates":
      "If only the leader is ready, a parallel StatefulSet replaces one pod and waits until it leads. Kubernetes 1.35.0 to 1.35.3 replace none while `maxUnavailable` is smaller than the set, and 1.37 replaces every standby at once. The result is that of the worst leader.",
  },
};
