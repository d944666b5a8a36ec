import { used } from "../flag-row.ts";
import { versionChoices } from "../lnd-release.ts";
import { overrideTable } from "../override-table.ts";

/** Flags that lnd does not have. */
export const simulationRows = {
  sim: [
    used("sim.strict", "bool", "Refuse what the real lnd refuses, in its words"),
    used(
      "sim.version",
      "string",
      `The version of lnd to simulate: ${versionChoices} (the default)`,
    ),
    ...Object.values(overrideTable).map(({ flag }) => flag),
    used(
      "sim.lightning-network",
      "string",
      "A folder in which nodes of different processes find each other for payments",
    ),
  ],
} as const;
