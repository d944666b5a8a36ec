import { used } from "../flag-row.ts";
import { latestRelease, versionChoices } from "../lnd-release.ts";
import { overrideTable } from "../override-table.ts";

/** Flags that lnd does not have. */
export const simulationRows = {
  sim: [
    used("sim.strict", "bool", "Reject everything that a real lnd rejects, with its messages"),
    used(
      "sim.version",
      "string",
      `The lnd version: ${versionChoices}. Default: ${latestRelease.version}`,
    ),
    used(
      "sim.lag",
      "uint32",
      "A seed above 0 makes balances, chain sync and gossip lag as on a real network",
    ),
    used(
      "sim.kdf-time",
      "time.Duration",
      "Time to derive keys (2.4s in a cluster); 0s starts quickly",
    ),
    ...Object.values(overrideTable).map(({ flag }) => flag),
    used(
      "sim.lightning-network",
      "string",
      "A shared folder through which nodes in different processes pay each other",
    ),
  ],
} as const;
