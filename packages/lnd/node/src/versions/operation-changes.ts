import { notSimulated, simulated } from "./version-change.ts";

/** Changes that mainly concern operators. */
export const operationChanges = {
  headerTimeout: simulated("0.18", "REST drops a request whose headers take more than 5 s.", {
    oldDefaults: { "http-header-timeout": "0s" },
  }),
  pongFailure: notSimulated(
    "0.18",
    "Peers that do not answer pings are dropped. Since 0.19, `no-disconnect-on-pong-failure` turns that off.",
  ),
  credentialVariables: notSimulated(
    "0.18",
    "bitcoind's `rpcuser` and `rpcpass` may name environment variables.",
  ),
  minRelayFeeRate: notSimulated("0.18.3", "A fee URL should also return `min_relay_feerate`."),
  postgresLock: notSimulated(
    "0.18.5",
    "Postgres is used without a global lock. 0.19 restores it for the wallet, and 0.20.1 adds options for it.",
  ),
  logRotation: notSimulated("0.19", "lnd keeps 10 log files of 20 MB instead of 3 of 10 MB."),
  loggingFlags: simulated("0.19", "Logging, profiling and fee exposure have new flags."),
  testnet4: simulated("0.19", "testnet4 is supported."),
  backupArchive: notSimulated(
    "0.19",
    "Old channel backups are archived, and peers without a channel share a limited number of slots.",
  ),
  gossipBandwidth: notSimulated("0.19.3", "Gossip may use ten times the bandwidth."),
  testNetworkBootstrap: notSimulated(
    "0.20",
    "On regtest, simnet and signet, lnd looks for peers unless `nobootstrap` is set.",
  ),
  halfTlsPair: simulated(
    "0.20.1",
    "If only one of `tls.cert` and `tls.key` exists, both are generated again. Before, lnd did not start.",
  ),
  graphCache: notSimulated(
    "0.21",
    "The graph cache loads in the background, so `SERVER_ACTIVE` comes earlier.",
  ),
  submitPackage: notSimulated("0.21.2", "WalletKit has `SubmitPackage`."),
  multipathTcp: notSimulated(
    ["0.20.7", "0.21.6"],
    "lnd no longer listens with Multipath TCP, which exposed CVE-2026-98432 in Linux. No simulated release uses it.",
  ),
  shortChain: notSimulated(
    "0.22",
    "A node whose chain backend lacks the wallet's last blocks rewinds the wallet, and exits with `Block number out of range`. Before, it waited in `RPC_ACTIVE`.",
  ),
  walletSyncRetries: notSimulated(
    "0.22",
    "The wallet retries a block that arrived while Postgres was down. Before, it stayed behind until a restart.",
  ),
  openedWalletLog: notSimulated(
    "0.22",
    "lnd no longer logs `Opened wallet`. It still logs `LightningWallet opened`.",
  ),
  noAnchorsIgnored: simulated("0.22", "`protocol.no-anchors` is deprecated, and has no effect."),
} as const;
