import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import {
  computeTimings,
  explainBadCheck,
  hasHandover,
  simulatedShutdownMs,
  type TimingName,
  type TimingSettings,
  takeoverRange,
  timingOf,
  withSimulatedShutdown,
} from "@leaderlab/lnd-timing";
import type { ScenarioStep } from "../scenarios/scenario.ts";
import { toSpan } from "./incident-steps.ts";
import { searchSettings } from "./search-settings.ts";
import type { SearchRun } from "./worst-case-search.ts";

/** The names of the timings that are simulated, in display order. */
export const simulatedTimings = [
  "leaseEnd",
  "outageAfterStop",
  "outageAfterCrash",
  "detectDeposed",
  "detectCut",
  "overlapPaused",
  "overlapCut",
] as const satisfies readonly TimingName[];

type SimulatedName = (typeof simulatedTimings)[number];

/** The distribution of one timing over the runs of the search, in milliseconds. */
export interface TimingDistribution {
  readonly name: SimulatedName;
  /** The number of measurements. Each seed contributes one. */
  readonly count: number;
  readonly minMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** The results of the simulations. */
export interface SimulatedTimings {
  /** The number of seeds, starting at 1. */
  readonly seeds: number;
  /** Empty if no seed ran. Timings that can exceed six hours with these settings are omitted. */
  readonly distributions: readonly TimingDistribution[];
}

/** Options for `searchTimings`. */
export interface SimulateTimingsOptions {
  /** The maximum number of seeds. */
  readonly seeds: number;
  /** Called before each seed except the first. Return true to stop with the results so far. */
  readonly isOver?: () => boolean;
}

/** Timings longer than this are not simulated. */
const maxSimulatedMs = 6 * 3_600_000;
/** Settings that need more leader checks than this per failover are not simulated. */
const maxChecks = 10_000;
/** The time allowed for the steps around a fault. */
const slackMs = 10_000;

/** A fault of the leader, and the timings that a run with it measures. */
interface TimedIncident {
  readonly title: string;
  readonly nodes: number;
  /** The takeover that makes this incident worst. */
  readonly takeover: "minMs" | "maxMs";
  steps(settings: TimingSettings): readonly ScenarioStep[];
  readonly timings: Partial<Record<SimulatedName, (run: SearchRun) => number | undefined>>;
}

/** Returns a function that measures the time from the fault to the first such event. */
const timeUntil =
  (...kinds: TimelineEvent["kind"][]) =>
  ({ events, faultMs }: SearchRun) => {
    const found = events.find((event) => kinds.includes(event.kind) && event.atMs >= faultMs);
    return found && found.atMs - faultMs;
  };
const timeUntilNoticed = timeUntil("leadershipLost", "killed");
const splitBrain = ({ harm }: SearchRun) => harm.twoLeadersMs;

/** Returns a step that waits until a timing has certainly ended. */
const outlast = (settings: TimingSettings, name: TimingName, extraMs = 0) => ({
  after: toSpan(upperBoundMs(settings, name) + extraMs + 1000),
});

const commonIncidents = {
  crash: {
    title: "The leader crashes",
    nodes: 2,
    takeover: "maxMs",
    steps: (settings) => [{ kill: "lnd-1" }, outlast(settings, "outageAfterCrash")],
    timings: { leaseEnd: timeUntil("leaseExpired"), outageAfterCrash: timeUntil("failover") },
  },
  stop: {
    title: "The next standby is stopped, and then the leader",
    nodes: 3,
    takeover: "maxMs",
    steps: (settings) => [
      { stop: "lnd-2" },
      { stop: "lnd-1" },
      outlast(settings, "outageAfterStop"),
    ],
    timings: { outageAfterStop: timeUntil("failover") },
  },
  deposed: {
    title: "The leader's lease is revoked",
    nodes: 2,
    takeover: "maxMs",
    steps: (settings) => [
      { admin: { action: "revokeLease", node: "lnd-1" } },
      outlast(settings, "detectDeposed"),
    ],
    timings: { detectDeposed: timeUntilNoticed },
  },
  pause: {
    title: "The leader is paused until its successor serves",
    nodes: 2,
    takeover: "minMs",
    steps: (settings) => [
      { pause: "lnd-1" },
      { ...outlast(settings, "outageAfterCrash", slackMs), resume: "lnd-1" },
      outlast(settings, "overlapPaused", takeoverRange(settings).maxMs),
    ],
    timings: { overlapPaused: splitBrain },
  },
  partition: {
    title: "The leader is partitioned from etcd",
    nodes: 2,
    takeover: "minMs",
    steps: (settings) => [
      { inject: { kind: "blackhole", link: "lnd-1:etcd" } },
      outlast(settings, "detectCut", simulatedShutdownMs),
    ],
    timings: { detectCut: timeUntilNoticed, overlapCut: splitBrain },
  },
} as const satisfies Record<string, TimedIncident>;

/** With the watchdog, the worst crash is that of the machine, which the fence also waits for. */
const lostMachine: TimedIncident = {
  ...commonIncidents.crash,
  title: "The leader's machine is lost",
  steps: (settings) => [
    { pause: "lnd-1" },
    { ...outlast(settings, "outageAfterCrash"), kill: "lnd-1" },
  ],
};

/** With the handover, the leader serves on while the standby revokes its lease. */
const plannedStop: TimedIncident = {
  ...commonIncidents.stop,
  timings: {
    outageAfterStop: ({ events }) =>
      events.findLast((event) => event.kind === "failover")?.durationMs,
  },
};

function listIncidents(settings: TimingSettings): readonly [id: string, TimedIncident][] {
  return Object.entries({
    ...commonIncidents,
    ...(settings.watchdog && { crash: lostMachine }),
    ...(hasHandover(settings) && { stop: plannedStop }),
  });
}

/** What `searchTimings` found. */
export interface SearchedTimings extends SimulatedTimings {
  /** The run in which each timing was longest. */
  readonly worst: Partial<Record<SimulatedName, { readonly ms: number; readonly run: SearchRun }>>;
}

/**
 * Measures failover timings with the search for the worst case. The leader crashes, stops behind a
 * stopped standby, loses its lease, is paused and is partitioned. With the watchdog, it loses its
 * machine. Each seed adds one run of each incident, and the first is aimed at the worst moment. The
 * results are deterministic for the same settings and seeds. `names` limits the search to some timings.
 */
export async function searchTimings(
  settings: TimingSettings,
  { seeds, isOver = () => false }: SimulateTimingsOptions,
  names: readonly SimulatedName[] = simulatedTimings,
): Promise<SearchedTimings> {
  const searches = listIncidents(settings).flatMap(([id, incident]) => {
    const timings = names.filter((name) => name in incident.timings);
    const isFeasible = ["outageAfterCrash" as const, ...timings].every((name) =>
      canSimulate(settings, name),
    );
    return timings.length > 0 && isFeasible
      ? { incident, timings, search: createSearch(id, incident, settings) }
      : [];
  });
  const measured = new Map<SimulatedName, number[]>(names.map((name) => [name, []]));
  const worst: SearchedTimings["worst"] = {};
  let seed = 0;
  while (searches.length > 0 && seed < seeds) {
    // The first seed runs even if the search is already over, so that there is a result.
    if (seed > 0 && isOver()) break;
    seed += 1;
    for (const { incident, timings, search } of searches) {
      const run = await search.play(seed - 1, seed);
      for (const name of timings) {
        const ms = incident.timings[name]?.(run);
        if (ms === undefined) continue;
        measured.get(name)?.push(ms);
        if (ms > (worst[name]?.ms ?? -1)) worst[name] = { ms: Math.round(ms), run };
      }
    }
  }
  const distributions = [...measured].flatMap(([name, times]) =>
    times.length === 0 ? [] : distribution(name, times),
  );
  return { seeds: seed, distributions, worst };
}

function createSearch(id: string, incident: TimedIncident, settings: TimingSettings) {
  const { title, nodes, takeover } = incident;
  const scenario = { scenario: id, title, nodes, steps: incident.steps(settings) };
  return searchSettings(settings, scenario, { takeoverEnd: takeover, triesInvoices: false });
}

/**
 * Returns true if this timing is short enough, and involves few enough health checks, to simulate
 * within seconds.
 */
export function canSimulate(settings: TimingSettings, name: TimingName): boolean {
  if (settings.watchdog && explainBadCheck(settings) !== undefined) return false;
  const ms = upperBoundMs(settings, name);
  const { attempts, intervalMs } = settings.leaderCheck;
  return ms <= maxSimulatedMs && (attempts === 0 || (ms + slackMs) / intervalMs <= maxChecks);
}

function upperBoundMs(settings: TimingSettings, name: TimingName): number {
  return timingOf(computeTimings(withSimulatedShutdown(settings)), name).maxMs;
}

function distribution(name: SimulatedName, times: readonly number[]): TimingDistribution {
  const sorted = times.toSorted((a, b) => a - b).map((ms) => Math.round(ms));
  const percentile = (quantile: number) =>
    sorted[Math.max(0, Math.ceil(sorted.length * quantile) - 1)] ?? 0;
  const [minMs, p50Ms, p99Ms, maxMs] = [
    percentile(0),
    percentile(0.5),
    percentile(0.99),
    percentile(1),
  ];
  return { name, count: sorted.length, minMs, p50Ms, p99Ms, maxMs };
}
