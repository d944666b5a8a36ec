import type { Random } from "@leaderlab/clock";
import { forkRandom } from "@leaderlab/cluster-core/memory";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { leaderPlaceholder, type ScheduledFault } from "./scheduled-fault.ts";

export interface ProxyChaosOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly ttlSeconds: number;
  readonly durationMs: number;
}

/** The mean interval between the starts of two faults. */
const meanGapMs = 60_000;

/**
 * Generates faults on the proxy's links to nodes, to etcd and from clients. It uses a separate
 * random stream, so that the simulation's other faults are the same with and without a proxy.
 */
export function generateProxyChaos(options: ProxyChaosOptions): readonly ScheduledFault[] {
  const { seed, ttlSeconds, durationMs } = options;
  const random = forkRandom(seed, "schedule of the proxy");
  const schedule: ScheduledFault[] = [];
  let atMs = 5000;
  for (;;) {
    atMs += Math.round(-Math.log(1 - random.nextFloat()) * meanGapMs);
    if (atMs >= durationMs) break;
    const lastsMs = Math.round(ttlSeconds * 1000 * (0.05 + 2 * random.nextFloat()));
    const fault = randomFault(random, options.nodes);
    schedule.push({ atMs, lastsMs: Math.min(lastsMs, durationMs - atMs), fault });
  }
  return schedule;
}

function randomFault(random: Random, nodes: number): FaultSpec {
  const link = randomLink(random, nodes);
  const roll = random.nextFloat();
  const direction = roll < 0.2 ? "toServer" : roll < 0.4 ? "toClient" : "both";
  const kind = random.nextFloat();
  if (kind < 0.4) return { kind: "blackhole", link, direction };
  if (kind < 0.6) return { kind: "reset", link };
  const amount = random.nextFloat();
  if (kind < 0.8) {
    return {
      kind: "latency",
      link,
      direction,
      latencyMs: Math.round(1 + 3000 * amount),
      jitterMs: 20,
    };
  }
  return { kind: "loss", link, direction, rate: Number((0.05 + 0.45 * amount).toFixed(3)) };
}

function randomLink(random: Random, nodes: number): string {
  const roll = random.nextFloat();
  if (roll < 0.25) return "proxy:etcd";
  if (roll < 0.35) return "client:proxy";
  if (roll < 0.65) return `proxy:${leaderPlaceholder}`;
  return `proxy:lnd-${1 + Math.floor(random.nextFloat() * nodes)}`;
}
