/**
 * What it costs lnd to start and stop, measured on release builds without channels. A
 * round trip is one call to etcd that the next call waits for. A node with channels loads more.
 */
export const lndCosts = {
  /** From the start of the process to its first call to etcd, in milliseconds. */
  processStartMs: 100,
  /** The CPU time for deriving the wallet's keys from its password, in milliseconds. */
  kdfMs: 2400,
  /**
   * From winning the election to SERVER_ACTIVE, in the releases that need the fewest and the most.
   * A bound must hold for any release, also in the middle of an upgrade.
   */
  takeover: {
    fastest: { lndVersion: "0.21", roundTrips: 537 },
    slowest: { lndVersion: "0.22", roundTrips: 2582 },
  },
  /** The last part of a takeover, from RPC_ACTIVE to SERVER_ACTIVE. */
  serverStartRoundTrips: 100,
  /** From SIGTERM until the leader has resigned. */
  stopRoundTrips: 17,
} as const;

/** The flags that give a simulated node the costs of a real one. Every prediction passes them. */
export const predictionFlags: readonly string[] = [`--sim.kdf-time=${lndCosts.kdfMs}ms`];
