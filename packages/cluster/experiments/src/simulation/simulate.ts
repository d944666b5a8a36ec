import {
  type Cluster,
  countChecks,
  type PlantedBug,
  startInTurn,
  startInvoiceWorkload,
  startMemoryClusterWith,
} from "@leaderlab/cluster-core/memory";
import {
  decideVerdict,
  type InvariantChecks,
  type InvariantName,
  type RunVerdict,
  type TimelineEvent,
  timelineEventLine,
  type WindowName,
  windowNames,
} from "@leaderlab/cluster-core/state";
import { createSha256 } from "@leaderlab/lnd-node/crypto";
import { predictionFlags } from "@leaderlab/lnd-timing";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import { findMissingEvidence, type SimulationEvidence } from "./judge-simulation.ts";
import { runSchedule, supervise } from "./run-schedule.ts";
import type { ScheduledFault } from "./scheduled-fault.ts";

/** The parameters that determine a simulation, as plain JSON. */
export interface SimulationOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly ttlSeconds: number;
  /**
   * The length of the fault schedule. The run continues afterwards so that the cluster can recover.
   */
  readonly durationMs: number;
  /** Whether there is a proxy in front of the nodes, with a client that writes through it. */
  readonly hasProxy?: boolean | undefined;
  /** The number of etcd members. Default: 1. */
  readonly etcdMembers?: number | undefined;
}

/** Callbacks and settings for observing and stopping a simulation. */
export interface SimulationHooks {
  /** Called for each event as it happens. */
  readonly onEvent?: (event: TimelineEvent) => void;
  /**
   * Called with the virtual time about every virtual minute, and more often while a large cluster
   * starts or fails over. Returning false ends the run.
   */
  readonly onProgress?: (atMs: number, events: number) => boolean | undefined;
  /** Whether to stop at the first violation. Default: true. */
  readonly endsAtViolation?: boolean;
  /** A deliberate bug to inject. For tests only. */
  readonly planted?: PlantedBug;
}

/** An invariant that did not hold. */
export interface Violation {
  readonly invariant: InvariantName;
  readonly message: string;
  readonly atMs: number;
}

/** Totals for one kind of window, such as the periods without a leader. See `WindowName`. */
export interface WindowTotals {
  readonly count: number;
  readonly totalMs: number;
  readonly longestMs: number;
}

/** The result of a simulation. */
export interface SimulationResult {
  readonly violations: readonly Violation[];
  readonly events: number;
  /** The SHA-256 of the timeline's lines. It depends only on the seed, options and schedule. */
  readonly hash: string;
  /** The simulated time, in milliseconds. */
  readonly ranMs: number;
  /** The durations of the failovers, in milliseconds, in order. */
  readonly failoversMs: readonly number[];
  readonly windows: Readonly<Record<WindowName, WindowTotals>>;
  /** Whether `onProgress` stopped the run early. */
  readonly isCutShort: boolean;
  /**
   * The overall result. Prefer this to `violations`, which is also empty when nothing was
   * exercised.
   */
  readonly verdict: RunVerdict;
  readonly evidence: SimulationEvidence;
  /** For an inconclusive verdict, the evidence that is missing and how to obtain it. */
  readonly missing: readonly string[];
}

const stepMs = 60_000;
/** The most events, or newly created nodes, between two calls to `onProgress`. */
const itemsPerProgress = 200;

/** Returns how long a supervised cluster may take to serve again after the last fault. */
export function recoveryMs({ ttlSeconds }: Pick<SimulationOptions, "ttlSeconds">): number {
  // Allows for one health check interval, its timeout, a hung shutdown, two lease TTLs, and
  // startup.
  return 60_000 + 5000 + 65_000 + 2 * ttlSeconds * 1000 + 60_000;
}

/**
 * Simulates a cluster under a fault schedule, with a supervisor that restarts exited nodes. The run
 * ends with a fault-free recovery period, after which a node must be serving. While a node's link to
 * etcd is steady, a delay of one round trip each replaces most of the reads of its startup.
 *
 * @example
 * const options = { seed: 7, nodes: 3, ttlSeconds: 10, durationMs: 3_600_000 };
 * const { verdict } = await simulate(options, drawSchedule({ ...options, profile: "chaos" }));
 */
export async function simulate(
  given: WithDurations<SimulationOptions>,
  schedule: readonly ScheduledFault[],
  hooks: SimulationHooks = {},
): Promise<SimulationResult> {
  const options = checkOptions("simulate", given, simulationOptionTable);
  is.list(is.object, "[]")(schedule, "simulate: the schedule");
  const { seed, nodes, ttlSeconds, durationMs } = options;
  const collector = new ResultCollector(hooks);
  const cluster = await startMemoryClusterWith(
    {
      runtime: "memory",
      seed,
      nodes,
      ttl: ttlSeconds,
      lndFlags: predictionFlags,
      abridgesStartup: true,
      startsNodes: false,
      canCreateNode: (index) => {
        if ((index + 1) % itemsPerProgress === 0) collector.progress(0);
        return !collector.cutShort.aborted;
      },
      ...(options.etcdMembers !== undefined && { etcdMembers: options.etcdMembers }),
      ...(options.hasProxy === true && { proxy: { timings: { checkIntervalMs: 2000 } } }),
    },
    hooks.planted,
  );
  for (const event of cluster.timeline.events) collector.add(event);
  const unsubscribe = cluster.timeline.onEvent((event) => collector.add(event));
  for (const node of cluster.nodes) {
    if (!collector.cutShort.aborted)
      await startInTurn(node, cluster, { database: { backend: "etcd" } });
  }
  const stopSupervising = supervise(cluster);
  const { proxy, clock } = cluster;
  const workload = proxy && startInvoiceWorkload({ clock, target: () => proxy, periodMs: 10_000 });
  const countEffective = runSchedule(cluster, schedule);
  const endMs = cluster.clock.now() + durationMs + recoveryMs(options);
  collector.endMs = endMs;
  const isDone = () =>
    collector.cutShort.aborted ||
    (collector.violations.length > 0 && hooks.endsAtViolation !== false);
  while (!isDone() && cluster.clock.now() < endMs) {
    const step = clock.sleep(Math.min(stepMs, endMs - clock.now()), collector.cutShort);
    await cluster.finish(step.catch(() => {}));
    collector.progress(clock.now());
  }
  const finalChecks = isDone() ? {} : checkRecovery(cluster);
  const ranMs = cluster.clock.now();
  workload?.stop();
  stopSupervising();
  const result = collector.result(ranMs);
  const evidence = {
    scheduledFaults: schedule.length,
    effectiveFaults: countEffective(),
    elections: collector.elections,
    invariantChecks: { ...countChecks(cluster.invariants()), ...finalChecks },
  };
  unsubscribe();
  // The cluster is not stopped: it holds only memory, and a shutdown would outlast any deadline.
  const hasFailed = result.violations.length > 0;
  const client = {
    hasProxy: proxy !== undefined,
    isClientExhausted: workload?.isExhausted === true,
  };
  const run = { evidence, durationMs, isCutShort: result.isCutShort, ...client };
  const missing = hasFailed ? [] : findMissingEvidence(run);
  return { ...result, verdict: decideVerdict(hasFailed, missing), evidence, missing };
}

/** Checks the invariants that apply at the end of a run, and returns which ones it checked. */
function checkRecovery({ nodes, timeline, proxy }: Cluster): InvariantChecks {
  const serving = nodes.filter(({ state }) => state === "SERVER_ACTIVE");
  if (serving.length === 0) {
    const states = nodes
      .slice(0, 5)
      .map(({ name, status, state }) => `${name} is ${state ?? status}`);
    const message = `no node serves, although all faults have ended: ${states.join(", ")}`;
    timeline.append({ kind: "violation", invariant: "clusterRecovers", message });
  }
  if (proxy === undefined || serving.length === 0) return { clusterRecovers: 1 };
  const { leader, why } = proxy.snapshot;
  if (!serving.some(({ name }) => name === leader)) {
    const message = `the proxy connects to ${leader ?? "no node"}, although all faults have ended: ${why}`;
    timeline.append({ kind: "violation", invariant: "proxyFindsLeader", message });
  }
  return { clusterRecovers: 1, proxyFindsLeader: 1 };
}

const linesPerHash = 100;

/** Accumulates the result from the timeline's events. */
class ResultCollector {
  readonly violations: Violation[] = [];
  elections = 0;
  /** When the run ends by itself. A request to stop at that time does not cut it short. */
  endMs = Number.POSITIVE_INFINITY;
  readonly #cutShort = new AbortController();
  readonly #hooks: SimulationHooks;
  readonly #hash = createSha256();
  /** Lines waiting to be hashed. Hashing them in batches is much cheaper. */
  #lines: string[] = [];
  readonly #failoversMs: number[] = [];
  readonly #windows = new Map<WindowName, WindowTotals>();
  #events = 0;
  #eventsAtProgress = 0;

  constructor(hooks: SimulationHooks) {
    this.#hooks = hooks;
  }

  /** Aborts when `onProgress` stops the run early. */
  get cutShort(): AbortSignal {
    return this.#cutShort.signal;
  }

  add(event: TimelineEvent): void {
    this.#events += 1;
    if (event.kind === "elected") this.elections += 1;
    if (this.#lines.push(timelineEventLine(event)) >= linesPerHash) this.#hashLines();
    if (event.kind === "violation") {
      const { invariant, message, atMs } = event;
      this.violations.push({ invariant, message, atMs });
    } else if (event.kind === "failover") this.#failoversMs.push(event.durationMs);
    else if (event.kind === "windowClosed") {
      const { count, totalMs, longestMs } = this.#windows.get(event.window) ?? noWindows;
      this.#windows.set(event.window, {
        count: count + 1,
        totalMs: totalMs + event.durationMs,
        longestMs: Math.max(longestMs, event.durationMs),
      });
    }
    this.#hooks.onEvent?.(event);
    if (this.#events - this.#eventsAtProgress >= itemsPerProgress) this.progress(event.atMs);
  }

  #hashLines(): void {
    this.#hash.update(this.#lines.join(""));
    this.#lines = [];
  }

  progress(atMs: number): void {
    if (this.cutShort.aborted) return;
    this.#eventsAtProgress = this.#events;
    const shouldStop = this.#hooks.onProgress?.(atMs, this.#events) === false;
    if (shouldStop && atMs < this.endMs) this.#cutShort.abort();
  }

  result(ranMs: number): Omit<SimulationResult, "verdict" | "evidence" | "missing"> {
    this.#hashLines();
    const windows = windowNames.map(
      (name) => [name, this.#windows.get(name) ?? noWindows] as const,
    );
    return {
      violations: [...this.violations],
      events: this.#events,
      hash: this.#hash.digest().toString("hex"),
      ranMs,
      failoversMs: this.#failoversMs,
      windows: Object.fromEntries(windows) as SimulationResult["windows"],
      isCutShort: this.cutShort.aborted,
    };
  }
}

const noWindows: WindowTotals = { count: 0, totalMs: 0, longestMs: 0 };

/** The options of `simulate`. */
const simulationOptionTable: OptionTable<SimulationOptions> = {
  seed: is.required(is.finite),
  nodes: is.integer(0),
  ttlSeconds: is.required(is.seconds),
  durationMs: is.required(is.milliseconds),
  hasProxy: is.boolean,
  etcdMembers: is.number,
};
