/** Steps that differ from their recording for one reason. */
export interface KnownDifference {
  readonly reason: string;
  readonly steps: readonly string[];
}

/** The steps of each story that differ from the real network. docs/fidelity.md lists them. */
export const knownDifferences: Readonly<Record<string, readonly KnownDifference[]>> = {
  main: [],
  network: [
    {
      reason: "Announcements are not signed, so an edge has no `auth_proof`.",
      steps: ["views/edge with proof"],
    },
    {
      reason:
        "A peer always redials a node whose address was announced to it. In lnd that depends on races, and real runs differed from each other.",
      steps: ["offline/peers after the restart", "restarts/the peer reconnects"],
    },
  ],
  payments: [],
  apps: [
    {
      reason:
        "The fee estimate is the same for every confirmation target. In the recording, it was 2 sat/vbyte for a target of three blocks.",
      steps: ["deposits/quote"],
    },
  ],
  "channel-types": [
    {
      reason:
        "Dust outputs are rejected, as bitcoind does. The recording's btcd relays them on regtest.",
      steps: ["publishing/dust"],
    },
    {
      reason:
        "A replaced sweep leaves the wallet at once. lnd counts it in the unconfirmed balance until its replacement confirms.",
      steps: ["bumping/again: balance", "bumping/too little: balance"],
    },
  ],
  lifecycle: [
    {
      reason:
        "A node that was offline during a force close sweeps at the usual rate. In the recording it paid a little more.",
      steps: ["offline_close/wallet of the peer"],
    },
    {
      reason:
        "The peer of an abandoned channel lists it as inactive at once, and a backup restores it, so that a recovery can be rehearsed. lnd restores only into a database that has never had the channel.",
      steps: ["recovery/peer", "recovery/restore"],
    },
  ],
  "force-closes": [],
  "stuck-payments": [],
  "bug-reports": [],
  "repeated-forwards": [],
  "key-value": [],
  "native-sql": [],
};
