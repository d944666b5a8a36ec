import type { Random } from "@leaderlab/clock";
import { forkRandom } from "@leaderlab/cluster-core/memory";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { FaultProfile } from "./fault-profiles.ts";
import { generateMemberChaos } from "./member-chaos.ts";
import { generateProxyChaos } from "./proxy-chaos.ts";
import { leaderPlaceholder, type ScheduledFault } from "./scheduled-fault.ts";

/** The inputs of a fault schedule. */
export interface ScheduleOptions {
  readonly profile: FaultProfile;
  readonly seed: number;
  /** The number of nodes: lnd-1, lnd-2 … */
  readonly nodes: number;
  readonly ttlSeconds: number;
  readonly durationMs: number;
  /** Whether the `chaos` profile also injects faults on the proxy's links. Default: false. */
  readonly hasProxy?: boolean | undefined;
  /**
   * The number of etcd members. With more than one, the `chaos` profile also injects faults on
   * them. Default: 1.
   */
  readonly etcdMembers?: number | undefined;
}

const failoverEveryMs = 600_000;
const restartAfterMs = 60_000;
/** The mean interval between the starts of two faults. */
const meanGapMs = 45_000;
const maxDays = 366;

/**
 * Generates a random fault schedule from a seed. The same options always give the same schedule,
 * and no fault outlasts `durationMs`. Throws a RangeError if that is more than 366 days.
 */
export function drawSchedule(options: ScheduleOptions): readonly ScheduledFault[] {
  const { profile, durationMs } = options;
  if (profile === "none") return [];
  if (!(durationMs <= maxDays * 86_400_000)) {
    throw new RangeError(
      `drawSchedule: durationMs must be at most ${maxDays} days, not ${durationMs}`,
    );
  }
  if (profile === "failovers") {
    const count = Math.ceil(durationMs / failoverEveryMs) - 1;
    return Array.from({ length: Math.max(0, count) }, (_, index) => ({
      atMs: (index + 1) * failoverEveryMs,
      lastsMs: restartAfterMs,
      kill: leaderPlaceholder,
    }));
  }
  const schedule = generateChaos(options);
  const { etcdMembers: members = 1 } = options;
  const extraFaults = [
    ...(options.hasProxy === true ? generateProxyChaos(options) : []),
    ...(members > 1 ? generateMemberChaos({ ...options, members }) : []),
  ];
  if (extraFaults.length === 0) return schedule;
  return [...schedule, ...extraFaults].sort((a, b) => a.atMs - b.atMs);
}

function generateChaos({
  seed,
  nodes,
  ttlSeconds,
  durationMs,
}: ScheduleOptions): readonly ScheduledFault[] {
  const random = forkRandom(seed, "schedule");
  const generator = new FaultGenerator(random, nodes, ttlSeconds * 1000);
  const schedule: ScheduledFault[] = [];
  let atMs = 5000;
  for (;;) {
    atMs += Math.round(-Math.log(1 - random.nextFloat()) * meanGapMs);
    if (atMs >= durationMs) break;
    const lastsMs = Math.min(generator.duration(), durationMs - atMs);
    for (const disruption of generator.nextFaults())
      schedule.push({ atMs, lastsMs, ...disruption });
  }
  return schedule;
}

type Disruption =
  { readonly fault: FaultSpec } | { readonly kill: string } | { readonly stop: string };

/** Generates random faults. */
class FaultGenerator {
  readonly #random: Random;
  readonly #nodes: number;
  readonly #ttlMs: number;

  constructor(random: Random, nodes: number, ttlMs: number) {
    this.#random = random;
    this.#nodes = nodes;
    this.#ttlMs = ttlMs;
  }

  /** Returns a duration. 40% are shorter than the TTL; the rest are up to four times as long. */
  duration(): number {
    const isShort = this.#random.nextFloat() < 0.4;
    return Math.round(
      this.#ttlMs * (isShort ? this.#randomBetween(0.05, 1) : this.#randomBetween(1, 4)),
    );
  }

  /** Returns a single fault, or a group of faults that start at the same time. */
  nextFaults(): readonly Disruption[] {
    const generators: readonly (readonly [
      weight: number,
      generate: () => Disruption | readonly Disruption[],
    ])[] = [
      [4, () => this.#partition()],
      [4, () => ({ kill: this.#randomTarget() })],
      [2, () => ({ stop: this.#randomTarget() })],
      [4, () => ({ fault: { kind: "pause", node: this.#randomTarget() } })],
      [3, () => ({ fault: { kind: "etcdDown" } })],
      [4, () => this.#linkFault("blackhole")],
      [2, () => this.#linkFault("reset")],
      [2, () => this.#linkFault("dropKeepAlives")],
      [3, () => this.#linkFault("latency", { latencyMs: this.#integerUpTo(2000), jitterMs: 50 })],
      [2, () => this.#linkFault("loss", { rate: this.#randomBetween(0.05, 0.5) })],
      [1, () => this.#linkFault("reorder", { rate: this.#randomBetween(0.1, 0.9), delayMs: 200 })],
      [1, () => this.#linkFault("duplicate", { rate: this.#randomBetween(0.1, 0.9) })],
      [1, () => this.#linkFault("bandwidth", { bytesPerSecond: this.#integerUpTo(50_000) + 4000 })],
      [1, () => this.#linkFault("slowClose", { delayMs: this.#integerUpTo(2 * this.#ttlMs) })],
      [2, () => this.#linkFault("dropWatchEvents")],
      [1, () => this.#driftFault()],
      [1, () => this.#rpcFault()],
    ];
    const total = generators.reduce((sum, [weight]) => sum + weight, 0);
    let remainingWeight = this.#random.nextFloat() * total;
    for (const [weight, generate] of generators) {
      remainingWeight -= weight;
      if (remainingWeight < 0) return [generate()].flat();
    }
    return [{ kill: this.#randomTarget() }];
  }

  /**
   * Disconnects a node from etcd, as if its cable were pulled. Half of the time the leader is also
   * killed, so that the node rejoins a changed cluster.
   */
  #partition(): readonly Disruption[] {
    const withCrash = this.#random.nextFloat() < 0.5;
    const name = withCrash ? this.#randomNode() : this.#randomTarget();
    const link = `${name}:etcd`;
    const partitionFaults: readonly Disruption[] = [
      { fault: { kind: "blackhole", link } },
      { fault: { kind: "reset", link } },
    ];
    return withCrash ? [...partitionFaults, { kill: leaderPlaceholder }] : partitionFaults;
  }

  #randomNode(): string {
    return `lnd-${1 + Math.floor(this.#random.nextFloat() * this.#nodes)}`;
  }

  #randomBetween(min: number, max: number): number {
    return Number((min + (max - min) * this.#random.nextFloat()).toFixed(3));
  }

  #integerUpTo(max: number): number {
    return Math.round(this.#randomBetween(1, max));
  }

  #randomTarget(): string {
    return this.#random.nextFloat() < 0.4 ? leaderPlaceholder : this.#randomNode();
  }

  #linkFault(kind: string, fields: Readonly<Record<string, number>> = {}): Disruption {
    const from = this.#random.nextFloat() < 0.15 ? "*" : this.#randomTarget();
    const roll = this.#random.nextFloat();
    const direction = roll < 0.25 ? "toServer" : roll < 0.5 ? "toClient" : "both";
    const isDirected = !["reset", "dropKeepAlives", "dropWatchEvents"].includes(kind);
    return {
      fault: {
        kind,
        link: `${from}:etcd`,
        ...(isDirected && { direction }),
        ...fields,
      } as FaultSpec,
    };
  }

  #driftFault(): Disruption {
    const partsPerMillion = Math.round(this.#randomBetween(-200_000, 200_000));
    return { fault: { kind: "clockDrift", node: this.#randomTarget(), partsPerMillion } };
  }

  #rpcFault(): Disruption {
    const rate = this.#randomBetween(0.05, 0.5);
    if (this.#random.nextFloat() < 0.5) {
      return { fault: { kind: "rpcDelay", method: "*", delayMs: this.#integerUpTo(1000), rate } };
    }
    return { fault: { kind: "rpcError", method: "*", code: "UNAVAILABLE", rate } };
  }
}
