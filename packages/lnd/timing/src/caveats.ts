import { seconds } from "./compute-timings.ts";
import { partitionedShutdownMs, type TimingSettings } from "./timing-settings.ts";

/** What the times of `computeTimings` or of a simulated run leave out. Show the ones that apply beside every figure. */
export const timingCaveats = {
  /** For a simulated run without the watchdog, and with the data in etcd. */
  simulation: "With channels, a real leader can take minutes longer to exit in a partition.",
  postgres: "If Postgres is unreachable, a start or shutdown can hang without a limit.",
  handover: "On an overloaded host, the handover has taken 2.4 s.",
  watchdog: "A paused virtual machine can serve for longer when it wakes.",
} as const;

/** Whether a simulated run of these settings needs `timingCaveats.simulation`. */
export function isSimulationOptimistic({
  watchdog,
  database,
}: Pick<TimingSettings, "watchdog" | "database">): boolean {
  return !watchdog && database !== "postgres";
}

/** Says on which shutdown the length of a split brain without the watchdog rests. */
export function describeShutdown(settings: TimingSettings): string {
  const shutdown = seconds(partitionedShutdownMs(settings));
  return settings.shutdownMs === undefined
    ? `Only the watchdog limits a shutdown. These times allow ${shutdown}, the longest that we measured.`
    : `The split brain allows for a shutdown of ${shutdown}.`;
}

/**
 * Where a node keeps the graph and its history. `key-value-graph` and `key-value-payments` are
 * releases whose native SQL lacks that data.
 */
export type TableKind = keyof typeof tableCaveats;

const readsAll = "a successor reads the network's whole graph, and every invoice and payment";
const tooShort = "an estimate of a few seconds is far too short";
const graphCost = "With mainnet's graph and 1 ms to Postgres, a takeover lasted about 4 minutes";

/** How much longer the takeover can be than on an empty database, measured on lnd 0.21.2. */
export const tableCaveats = {
  "key-value": `With these key-value tables, ${readsAll}, so ${tooShort}. ${graphCost}, against 7 s with native SQL.`,
  "key-value-graph": `This lnd release keeps the graph and the payments in key-value tables even with native SQL. A successor reads them all, so ${tooShort}. ${graphCost} on such tables.`,
  "key-value-payments": `This lnd release keeps the payments in key-value tables even with native SQL. A successor reads them all, so with many payments ${tooShort}.`,
  etcd: `With the data in etcd, ${readsAll}, so ${tooShort}. We measured that only on Postgres's key-value tables, 1 ms away, where mainnet's graph took about 4 minutes. Native SQL avoids it, but needs Postgres.`,
  "native-sql":
    "With native SQL and lnd 0.21 or later, the graph and the history add little: with mainnet's graph and 1 ms to Postgres, a takeover lasted 7 s.",
  unknown:
    "It is not known whether lnd uses native SQL. Without it, mainnet's graph or a long history can make a takeover last minutes.",
} as const;

/** How a cluster's tables affect its takeover. */
export interface TakeoverCaveat {
  readonly tables: TableKind;
  /** Full sentences, which end with the page that has the measurements. */
  readonly caveat: string;
}

/** Returns the caveat for these tables, as the commands report it. */
export function describeTables(tables: TableKind): TakeoverCaveat {
  const guide = "docs/guides/native-sql.md#how-long-a-takeover-lasts";
  return { tables, caveat: `${tableCaveats[tables]} See ${guide}.` };
}
