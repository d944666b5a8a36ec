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

/** The simulated times, in the order in which they are listed. */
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

/** The distribution of one time over all simulations, in milliseconds. */
export interface TimingDistribution {
  readonly name: SimulatedName;
  /** The number of measurements; each seed measures each time once. */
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
  /** Empty without seeds; does not include a time that can exceed a day with these settings. */
  readonly distributions: readonly TimingDistribution[];
}

/** How much to simulate. */
export interface SimulateTimingsOptions {
  /** The maximum number of seeds. */
  readonly seeds: number;
  /** Called before each seed except the first: whether to end with the current results. */
  readonly isOver?: () => boolean;
}

/** Longer waits are not simulated. */
const longestMs = 86_400_000;
/** Nor are settings with more checks of the leader than this during one failover. */
const mostChecks = 10_000;
/** Enough for a started node to queue, and for a cluster to settle after a fault. */
const restMs = 10_000;
const slackMs = 2000;
/** How often to check whether the next leader serves. */
const stepMs = 500;
/** Enough for etcd's answers to all checks and keep-alives so far. */
const answerMs = 50;
/** How long a simulated lnd takes from a won election to SERVER_ACTIVE. */
const quickestMs = 230;

/**
 * Lets leaders crash, stop, lose their lease, freeze and be cut off in simulated clusters of three nodes with these
 * settings, at random moments, and measures. In every other graceful stop the key of a stopped follower is next in
 * line. The time until the next one serves is drawn from `settings.takeover`, but is at least 0.23 s. The same settings
 * and seeds give the same figures.
 */
export async function simulateTimings(
  settings: TimingSettings,
  { seeds, isOver = () => false }: SimulateTimingsOptions,
): Promise<SimulatedTimings> {
  const measured = new Map<SimulatedName, number[]>();
  const note: Note = (name, ms) => {
    if (ms === undefined) return;
    const times = measured.get(name) ?? [];
    measured.set(name, times);
    times.push(Math.max(0, ms));
  };
  let seed = 0;
  if (canSimulate(settings, "leaseEnd")) {
    while (seed < seeds && (seed === 0 || !isOver())) {
      seed += 1;
      await measure(settings, seed, note);
    }
  }
  const distributions = simulatedTimings.flatMap((name) => {
    const times = measured.get(name);
    return times === undefined ? [] : [distribution(name, times)];
  });
  return { seeds: seed, distributions };
}

type Note = (name: SimulatedName, ms: number | undefined) => void;

/** Whether this time is short enough, and has few enough checks of the leader, to be simulated in seconds. */
export function canSimulate(settings: TimingSettings, name: TimingName): boolean {
  const ms = maxOf(settings, name);
  const { attempts, intervalMs } = settings.leaderCheck;
  return ms <= longestMs && (attempts === 0 || (ms + restMs) / intervalMs <= mostChecks);
}

function maxOf(settings: TimingSettings, name: TimingName): number {
  return timingOf(computeTimings(settings), name).maxMs;
}

function distribution(name: SimulatedName, times: readonly number[]): TimingDistribution {
  const sorted = times.toSorted((a, b) => a - b).map((ms) => Math.round(ms));
  const at = (share: number) => sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0;
  const [minMs, p50Ms, p99Ms, maxMs] = [at(0), at(0.5), at(0.99), at(1)];
  return { name, count: sorted.length, minMs, p50Ms, p99Ms, maxMs };
}

/**
 * Kills a leader right after a keep-alive, and cuts one off from etcd right after it has checked that it leads: the
 * moments with the longest `outageAfterCrash` and `detectCut`. Takes over as slowly as `settings.takeover` allows.
 */
export async function simulateWorstCase(
  settings: TimingSettings,
): Promise<Partial<Record<SimulatedName, number>>> {
  const measured: Partial<Record<SimulatedName, number>> = {};
  const note: Note = (name, ms) => {
    if (ms !== undefined) measured[name] = ms;
  };
  await using cluster = await startTrialCluster(settings, 1, settings.takeover.maxMs);
  const trial = new Trial(cluster, settings);
  await trial.crash(note);
  await trial.cut(note);
  return measured;
}

function startTrialCluster(settings: TimingSettings, seed: number, takeoverMs: number) {
  const delayMs = Math.floor(takeoverMs - quickestMs);
  const lndFlags = () => [
    ...Object.entries(electionOptions(settings)).map(([name, value]) => `--${name}=${value}`),
    ...(delayMs >= 1 ? [`--sim.delay=RPC_ACTIVE:${delayMs}ms`] : []),
  ];
  const { ttlSeconds: sessionTtlSeconds } = settings;
  return startMemoryCluster({ runtime: "memory", seed, nodes: 3, sessionTtlSeconds, lndFlags });
}

async function measure(settings: TimingSettings, seed: number, note: Note): Promise<void> {
  const random = forkRandom(seed, "timings");
  const { minMs, maxMs } = settings.takeover;
  const takeoverMs = minMs + random.nextFloat() * (maxMs - minMs);
  await using cluster = await startTrialCluster(settings, seed, takeoverMs);
  const trial = new Trial(cluster, settings, random);
  await trial.crash(note);
  await trial.stop(note, seed % 2 === 0);
  if (maxOf(settings, "overlapPaused") <= longestMs) {
    await trial.depose(note);
    await trial.pause(note);
  }
  if (maxOf(settings, "overlapCut") <= longestMs) await trial.cut(note);
}

/** Measures one cluster after another. */
class Trial {
  readonly #cluster: Cluster;
  readonly #settings: TimingSettings;
  /** Undefined: faults begin at the worst moment. */
  readonly #random: Random | undefined;
  readonly #leaseMs: number;
  readonly #takeoverMs: number;

  constructor(cluster: Cluster, settings: TimingSettings, random?: Random) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#random = random;
    this.#leaseMs = grantedTtlMs(settings) + fixedTimes.expiryTickMs;
    this.#takeoverMs = Math.max(quickestMs, settings.takeover.maxMs) + slackMs;
  }

  async crash(note: Note): Promise<void> {
    const leader = await this.#leaderAtSomeMoment();
    await this.#untilRoundEnds(leader, keepAliveMs(this.#settings), isCampaign);
    const since = this.#seq;
    await leader.kill();
    await this.#advance(this.#leaseMs + this.#takeoverMs);
    const killed = this.#first(since, ({ kind }) => kind === "killed");
    note(
      "leaseEnd",
      this.#from(killed, ({ kind }) => kind === "leaseExpired"),
    );
    note("outageAfterCrash", this.#outageSince(since));
    await leader.start();
  }

  /** `behindStopped`: the next in line was stopped less than a TTL before. */
  async stop(note: Note, behindStopped: boolean): Promise<void> {
    const leader = await this.#leaderAtSomeMoment();
    const next = this.#cluster.snapshot().queue[1]?.node;
    const stopped = behindStopped && next !== undefined ? [this.#cluster.node(next)] : [];
    for (const follower of stopped) {
      await this.#cluster.finish(follower.stop());
      await this.#advance(this.#chance() * grantedTtlMs(this.#settings));
    }
    const since = this.#seq;
    await this.#cluster.finish(leader.stop());
    await this.#advance(this.#leaseMs + this.#takeoverMs);
    note("outageAfterStop", this.#outageSince(since));
    for (const node of [leader, ...stopped]) await node.start();
  }

  /** It loses its lease while etcd is reachable: its keep-alives do not arrive. */
  async depose(note: Note): Promise<void> {
    const leader = await this.#leaderAtSomeMoment();
    const since = this.#seq;
    const fault = await this.#cluster.inject({
      kind: "dropKeepAlives",
      link: `${leader.name}:etcd`,
    });
    await this.#advance(this.#leaseMs + maxOf(this.#settings, "detectDeposed") + slackMs);
    const gone = this.#first(since, ({ kind }) => kind === "leaseExpired");
    note("detectDeposed", this.#from(gone, isLoss));
    await fault.undo();
    await this.#startAgain(leader);
  }

  /** It is frozen until the next one serves, and up to a TTL longer. */
  async pause(note: Note): Promise<void> {
    const leader = await this.#leaderAtSomeMoment();
    const since = this.#seq;
    await leader.pause();
    for (let ms = 0; ms < this.#leaseMs + this.#takeoverMs; ms += stepMs) {
      if (this.#outageSince(since) !== undefined) break;
      await this.#advance(stepMs);
    }
    await this.#advance(this.#chance() * grantedTtlMs(this.#settings));
    await leader.resume();
    await this.#advance(maxOf(this.#settings, "overlapPaused") + slackMs);
    note("overlapPaused", this.#overlapSince(since));
    await this.#startAgain(leader);
  }

  /** It is cut off from etcd until it has noticed and ended. */
  async cut(note: Note): Promise<void> {
    const leader = await this.#leaderAtSomeMoment();
    await this.#untilRoundEnds(leader, this.#settings.leaderCheck.intervalMs, isServing);
    const since = this.#seq;
    const fault = await this.#cluster.inject({ kind: "blackhole", link: `${leader.name}:etcd` });
    const { databaseTimeoutMs, resignTimeoutMs } = fixedTimes;
    const endMs = maxOf(this.#settings, "detectCut") + databaseTimeoutMs + resignTimeoutMs;
    await this.#advance(Math.max(endMs, this.#leaseMs + this.#takeoverMs) + slackMs);
    const injected = this.#first(since, ({ kind }) => kind === "faultInjected");
    note("detectCut", this.#from(injected, isLoss));
    note("overlapCut", this.#overlapSince(since));
    await fault.undo();
    await this.#startAgain(leader);
  }

  /** Waits until keep-alives and checks may be at any phase. */
  async #leaderAtSomeMoment(): Promise<ClusterNode> {
    const { leaderCheck } = this.#settings;
    const roundMs = Math.max(
      grantedTtlMs(this.#settings),
      Math.min(leaderCheck.intervalMs, longestMs),
    );
    await this.#advance(restMs + this.#takeoverMs + this.#chance() * roundMs);
    const { leader } = this.#cluster.snapshot();
    if (leader === null) throw new Error("a simulated cluster at rest has no leader");
    return this.#cluster.node(leader);
  }

  /** At the worst moment, a round that began with the node's latest such event has just ended. */
  async #untilRoundEnds(
    { name }: ClusterNode,
    roundMs: number,
    isStart: (event: TimelineEvent) => boolean,
  ): Promise<void> {
    if (this.#random !== undefined) return;
    const { clock, timeline } = this.#cluster;
    const start = timeline.events.findLast(
      (event) => "node" in event && event.node === name && isStart(event),
    );
    const agoMs = clock.unixNow() - (start?.unixMs ?? 0);
    await this.#advance(roundMs - (agoMs % roundMs) + answerMs);
  }

  #chance(): number {
    return this.#random?.nextFloat() ?? 0;
  }

  async #startAgain(node: ClusterNode): Promise<void> {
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

  #since(seq: number): readonly TimelineEvent[] {
    return this.#cluster.timeline.events.filter((event) => event.seq > seq);
  }

  #first(seq: number, isIt: (event: TimelineEvent) => boolean): TimelineEvent | undefined {
    return this.#since(seq).find(isIt);
  }

  /** The time between an event and the first matching one after it. */
  #from(
    begin: TimelineEvent | undefined,
    isIt: (event: TimelineEvent) => boolean,
  ): number | undefined {
    if (begin === undefined) return undefined;
    const end = this.#first(begin.seq, isIt);
    return end === undefined ? undefined : end.atMs - begin.atMs;
  }

  #outageSince(seq: number): number | undefined {
    return this.#since(seq).flatMap((event) =>
      event.kind === "failover" ? [event.durationMs] : [],
    )[0];
  }

  /** 0 when no two nodes served at a time; undefined while they still do. */
  #overlapSince(seq: number): number | undefined {
    const overlaps = this.#since(seq).filter(
      (event) => "window" in event && event.window === "overlap",
    );
    if (overlaps.at(-1)?.kind === "windowOpened") return undefined;
    return overlaps.reduce((sum, event) => sum + ("durationMs" in event ? event.durationMs : 0), 0);
  }
}

const isLoss = ({ kind }: TimelineEvent) => kind === "leadershipLost";
const isCampaign = ({ kind }: TimelineEvent) => kind === "campaigning";
const isServing = (event: TimelineEvent) =>
  event.kind === "state" && event.state === "SERVER_ACTIVE";
