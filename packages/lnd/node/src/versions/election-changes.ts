import { methodsOf, notSimulated, simulated } from "./version-change.ts";

/** Changes to leader election, startup and shutdown. */
export const electionChanges = {
  sessionTtl: simulated(
    "0.18.3",
    "The default of `cluster.leader-session-ttl` is 90 s instead of 60 s, so a killed leader is replaced up to 30 s later.",
    { oldDefaults: { "cluster.leader-session-ttl": "60" } },
  ),
  leaderCheck: simulated(
    "0.18.3",
    "A leader checks every 60 s that it still leads, and shuts down if it does not or cannot tell. Before, a deposed leader never stepped down.",
  ),
  resignTimeout: simulated(
    "0.18.3",
    "A leader that shuts down gives up resigning after 5 s. Before, it waited until etcd answered.",
  ),
  etcdHostList: simulated(
    "0.18.3",
    "The database accepts several hosts in `db.etcd.host`, separated by commas. Before, the list was taken as one address.",
  ),
  interruptibleStart: simulated(
    "0.18.3",
    "SIGTERM interrupts the server's start. Before, the node reached `SERVER_ACTIVE` first.",
  ),
  structuredElectionLog: simulated(
    "0.19",
    "The election's log lines are structured: they end in `cluster_id=ID` or `elector=etcd`.",
  ),
  etcdClient: notSimulated(
    "0.19",
    "The etcd client is 3.5.12 instead of 3.5.7, with no known effect.",
  ),
  exitCodes: simulated(
    "0.22",
    "A shutdown that a failure has forced exits with 15 for the leader check, 10 for the chain backend, and 1 for a critical error, such as a failed read from Postgres. Before, it exited with 0. Codes 11 to 14 are for disk space, the certificate, Tor and the remote signer, whose checks are not simulated.",
  ),
  walletManager: simulated(
    "0.22",
    "A start makes about 2,600 database calls instead of 550, one after the other. The node derives its keys and waits for its chain backend in `LOCKED`, even with a password file. Before, it did most of that in `UNLOCKED`.",
  ),
  stopBeforeWalletReady: simulated(
    "0.22",
    "A node that is stopped while it loads its wallet may exit as soon as the wallet is loaded. Before, it always went on to `RPC_ACTIVE`.",
  ),
  stopWhileUnlocked: simulated(
    "0.22",
    "`StopDaemon` is allowed in `UNLOCKED`. Before, it answered that the RPC server is still starting.",
    { methods: methodsOf.lightning("StopDaemon") },
  ),
} as const;
