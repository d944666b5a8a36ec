import type { Random } from "@leaderlab/clock";
import {
  computeTimings,
  electionOptions,
  fixedTimes,
  grantedTtlMs,
  keepAliveMs,
  type TimingName,
  type TimingSettings,
  timingOf,
} from "@leaderlab/lnd-timing";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import { forkRandom } from "../runtimes/memory/fork-random.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";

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

/** The distribution of one timing over all seeds, in milliseconds. */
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
  /** Empty if no seed ran. Timings that can exceed a day with these settings are omitted. */
  readonly distributions: readonly TimingDistribution[];
}

/** Options for `simulateTimings`. */
export interface SimulateTimingsOptions {
  /** The maximum number of seeds. */
  readonly seeds: number;
  /** Called before each seed except the first. Return true to stop with the results so far. */
  readonly isOver?: () => boolean;
}

/** Timings longer than this are not simulated. */
const maxSimulatedMs = 86_400_000;
/** Settings that need more leader health checks than this per failover are not simulated. */
const maxChecks = 10_000;
/**
 * The time allowed for a started node to join the election, or for a cluster to settle after a
 * fault.
 */
const settleMs = 10_000;
const slackMs = 2000;
/** How often to poll for the next leader. */
const stepMs = 500;
/** The time allowed for etcd to respond to all pending health checks and keep-alives. */
const responseMs = 50;
/** How long a simulated lnd takes from a won election to SERVER_ACTIVE. */
const minTakeoverMs = 230;

/**
 * Measures failover timings in simulated three-node clusters. The leader crashes, stops, loses its
 * lease, is paused and is partitioned, each at a random time. In every second graceful stop, the
 * next key in the queue belongs to a stopped standby. The takeover time is drawn from
 * `settings.takeover`, with a minimum of 0.23 s. The results are deterministic for the same
 * settings and seeds.
 */
export async function simulateTimings(
  settings: TimingSettings,
  { seeds, isOver = () => false }: SimulateTimingsOptions,
): Promise<SimulatedTimings> {
  const measured = new Map<SimulatedName, number[]>();
  const record: RecordTiming = (name, ms) => {
    if (ms === undefined) return;
    const times = measured.get(name) ?? [];
    measured.set(name, times);
    times.push(Math.max(0, ms));
  };
  let seed = 0;
  if (canSimulate(settings, "leaseEnd")) {
    while (seed < seeds && (seed === 0 || !isOver())) {
      seed += 1;
      await measure(settings, seed, record);
    }
  }
  const distributions = simulatedTimings.flatMap((name) => {
    const times = measured.get(name);
    return times === undefined ? [] : [distribution(name, times)];
  });
  return { seeds: seed, distributions };
}

type RecordTiming = (name: SimulatedName, ms: number | undefined) => void;

/**
 * Returns true if this timing is short enough, and involves few enough health checks, to simulate
 * within seconds.
 */
export function canSimulate(settings: TimingSettings, name: TimingName): boolean {
  const ms = upperBoundMs(settings, name);
  const { attempts, intervalMs } = settings.leaderCheck;
  return ms <= maxSimulatedMs && (attempts === 0 || (ms + settleMs) / intervalMs <= maxChecks);
}

function upperBoundMs(settings: TimingSettings, name: TimingName): number {
  return timingOf(computeTimings(settings), name).maxMs;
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

/**
 * Simulates the worst cases for `outageAfterCrash` and `detectCut`: a kill right after a
 * keep-alive, and a partition right after a health check. The takeover is as slow as
 * `settings.takeover` allows.
 */
export async function simulateWorstCase(
  settings: TimingSettings,
): Promise<Partial<Record<SimulatedName, number>>> {
  const measured: Partial<Record<SimulatedName, number>> = {};
  const record: RecordTiming = (name, ms) => {
    if (ms !== undefined) measured[name] = ms;
  };
  await using cluster = await startTrialCluster(settings, 1, settings.takeover.maxMs);
  const trial = new Trial(cluster, settings);
  await trial.crash(record);
  await trial.partition(record);
  return measured;
}

function startTrialCluster(settings: TimingSettings, seed: number, takeoverMs: number) {
  const delayMs = Math.floor(takeoverMs - minTakeoverMs);
  const lndFlags = () => [
    ...Object.entries(electionOptions(settings)).map(([name, value]) => `--${name}=${value}`),
    ...(delayMs >= 1 ? [`--sim.delay=RPC_ACTIVE:${delayMs}ms`] : []),
  ];
  const { ttlSeconds: sessionTtlSeconds } = settings;
  return startMemoryCluster({ runtime: "memory", seed, nodes: 3, sessionTtlSeconds, lndFlags });
}

async function measure(
  settings: TimingSettings,
  seed: number,
  record: RecordTiming,
): Promise<void> {
  const random = forkRandom(seed, "timings");
  const { minMs, maxMs } = settings.takeover;
  const takeoverMs = minMs + random.nextFloat() * (maxMs - minMs);
  await using cluster = await startTrialCluster(settings, seed, takeoverMs);
  const trial = new Trial(cluster, settings, random);
  await trial.crash(record);
  await trial.stop(record, seed % 2 === 0);
  if (upperBoundMs(settings, "overlapPaused") <= maxSimulatedMs) {
    await trial.depose(record);
    await trial.pause(record);
  }
  if (upperBoundMs(settings, "overlapCut") <= maxSimulatedMs) await trial.partition(record);
}

/** Runs a series of failure experiments on one cluster. */
class Trial {
  readonly #cluster: Cluster;
  readonly #settings: TimingSettings;
  /** Randomizes when faults begin. If undefined, they begin at the worst moment. */
  readonly #random: Random | undefined;
  readonly #leaseMs: number;
  readonly #takeoverMs: number;

  constructor(cluster: Cluster, settings: TimingSettings, random?: Random) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#random = random;
    this.#leaseMs = grantedTtlMs(settings) + fixedTimes.expiryTickMs;
    this.#takeoverMs = Math.max(minTakeoverMs, settings.takeover.maxMs) + slackMs;
  }

  async crash(record: RecordTiming): Promise<void> {
    const leader = await this.#awaitRandomPhase();
    await this.#awaitCycleEnd(leader, keepAliveMs(this.#settings), isCampaign);
    const sinceSeq = this.#seq;
    await leader.kill();
    await this.#advance(this.#leaseMs + this.#takeoverMs);
    const killed = this.#findSince(sinceSeq, ({ kind }) => kind === "killed");
    record(
      "leaseEnd",
      this.#timeUntil(killed, ({ kind }) => kind === "leaseExpired"),
    );
    record("outageAfterCrash", this.#outageSince(sinceSeq));
    await leader.start();
  }

  /**
   * Stops the leader. If `stopSuccessorFirst` is true, the next node in the queue is stopped less
   * than one TTL before the leader.
   */
  async stop(record: RecordTiming, stopSuccessorFirst: boolean): Promise<void> {
    const leader = await this.#awaitRandomPhase();
    const next = this.#cluster.snapshot().queue[1]?.node;
    const stoppedFollowers =
      stopSuccessorFirst && next !== undefined ? [this.#cluster.node(next)] : [];
    for (const follower of stoppedFollowers) {
      await this.#cluster.finish(follower.stop());
      await this.#advance(this.#randomFraction() * grantedTtlMs(this.#settings));
    }
    const sinceSeq = this.#seq;
    await this.#cluster.finish(leader.stop());
    await this.#advance(this.#leaseMs + this.#takeoverMs);
    record("outageAfterStop", this.#outageSince(sinceSeq));
    for (const node of [leader, ...stoppedFollowers]) await node.start();
  }

  /** Drops the leader's keep-alives, so that it loses its lease while etcd is still reachable. */
  async depose(record: RecordTiming): Promise<void> {
    const leader = await this.#awaitRandomPhase();
    const sinceSeq = this.#seq;
    const fault = await this.#cluster.inject({
      kind: "dropKeepAlives",
      link: `${leader.name}:etcd`,
    });
    await this.#advance(this.#leaseMs + upperBoundMs(this.#settings, "detectDeposed") + slackMs);
    const expired = this.#findSince(sinceSeq, ({ kind }) => kind === "leaseExpired");
    record("detectDeposed", this.#timeUntil(expired, isLeadershipLost));
    await fault.undo();
    await this.#restart(leader);
  }

  /** Pauses the leader until the next one is serving, and for up to one more TTL. */
  async pause(record: RecordTiming): Promise<void> {
    const leader = await this.#awaitRandomPhase();
    const sinceSeq = this.#seq;
    await leader.pause();
    for (let ms = 0; ms < this.#leaseMs + this.#takeoverMs; ms += stepMs) {
      if (this.#outageSince(sinceSeq) !== undefined) break;
      await this.#advance(stepMs);
    }
    await this.#advance(this.#randomFraction() * grantedTtlMs(this.#settings));
    await leader.resume();
    await this.#advance(upperBoundMs(this.#settings, "overlapPaused") + slackMs);
    record("overlapPaused", this.#overlapSince(sinceSeq));
    await this.#restart(leader);
  }

  /** Partitions the leader from etcd until it notices and exits. */
  async partition(record: RecordTiming): Promise<void> {
    const leader = await this.#awaitRandomPhase();
    await this.#awaitCycleEnd(leader, this.#settings.leaderCheck.intervalMs, isServing);
    const sinceSeq = this.#seq;
    const fault = await this.#cluster.inject({ kind: "blackhole", link: `${leader.name}:etcd` });
    const { databaseTimeoutMs, resignTimeoutMs } = fixedTimes;
    const endMs = upperBoundMs(this.#settings, "detectCut") + databaseTimeoutMs + resignTimeoutMs;
    await this.#advance(Math.max(endMs, this.#leaseMs + this.#takeoverMs) + slackMs);
    const injected = this.#findSince(sinceSeq, ({ kind }) => kind === "faultInjected");
    record("detectCut", this.#timeUntil(injected, isLeadershipLost));
    record("overlapCut", this.#overlapSince(sinceSeq));
    await fault.undo();
    await this.#restart(leader);
  }

  /**
   * Waits for a random point in the keep-alive and health check cycles, then returns the leader.
   */
  async #awaitRandomPhase(): Promise<ClusterNode> {
    const { leaderCheck } = this.#settings;
    const cycleMs = Math.max(
      grantedTtlMs(this.#settings),
      Math.min(leaderCheck.intervalMs, maxSimulatedMs),
    );
    await this.#advance(settleMs + this.#takeoverMs + this.#randomFraction() * cycleMs);
    const { leader } = this.#cluster.snapshot();
    if (leader === null) throw new Error("a simulated cluster at rest has no leader");
    return this.#cluster.node(leader);
  }

  /**
   * In a worst-case run, waits until just after the next tick of a cycle that began with the node's
   * latest `isStart` event.
   */
  async #awaitCycleEnd(
    { name }: ClusterNode,
    cycleMs: number,
    isStart: (event: TimelineEvent) => boolean,
  ): Promise<void> {
    if (this.#random !== undefined) return;
    const { clock, timeline } = this.#cluster;
    const start = timeline.events.findLast(
      (event) => "node" in event && event.node === name && isStart(event),
    );
    const elapsedMs = clock.unixNow() - (start?.unixMs ?? 0);
    await this.#advance(cycleMs - (elapsedMs % cycleMs) + responseMs);
  }

  #randomFraction(): number {
    return this.#random?.nextFloat() ?? 0;
  }

  async #restart(node: ClusterNode): Promise<void> {
    await this.#advance(this.#leaseMs + this.#takeoverMs);
    if (node.status === "running") await this.#cluster.finish(node.stop());
    await node.start();
  }

  get #seq(): number {
    return this.#cluster.timeline.events.at(-1)?.seq ?? 0;
  }

  #advance(ms: number): Promise<void> {
    return this.#cluster.time.advance(ms);
  }

  #eventsSince(seq: number): readonly TimelineEvent[] {
    return this.#cluster.timeline.events.filter((event) => event.seq > seq);
  }

  #findSince(seq: number, predicate: (event: TimelineEvent) => boolean): TimelineEvent | undefined {
    return this.#eventsSince(seq).find(predicate);
  }

  /** Returns the time from `begin` to the first matching event after it. */
  #timeUntil(
    startEvent: TimelineEvent | undefined,
    predicate: (event: TimelineEvent) => boolean,
  ): number | undefined {
    if (startEvent === undefined) return undefined;
    const endEvent = this.#findSince(startEvent.seq, predicate);
    return endEvent === undefined ? undefined : endEvent.atMs - startEvent.atMs;
  }

  #outageSince(seq: number): number | undefined {
    return this.#eventsSince(seq).flatMap((event) =>
      event.kind === "failover" ? [event.durationMs] : [],
    )[0];
  }

  /** Returns the total time in which two nodes served, or undefined if they still do. */
  #overlapSince(seq: number): number | undefined {
    const overlaps = this.#eventsSince(seq).filter(
      (event) => "window" in event && event.window === "overlap",
    );
    if (overlaps.at(-1)?.kind === "windowOpened") return undefined;
    return overlaps.reduce((sum, event) => sum + ("durationMs" in event ? event.durationMs : 0), 0);
  }
}

const isLeadershipLost = ({ kind }: TimelineEvent) => kind === "leadershipLost";
const isCampaign = ({ kind }: TimelineEvent) => kind === "campaigning";
const isServing = (event: TimelineEvent) =>
  event.kind === "state" && event.state === "SERVER_ACTIVE";
