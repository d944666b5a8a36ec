import type { Random } from "@leaderlab/clock";
import type { FaultSpec } from "../faults/fault-table.ts";
import { forkRandom } from "../runtimes/memory/fork-random.ts";
import type { ScheduledFault } from "./scheduled-fault.ts";

/** What faults on the members of etcd depend on. */
export interface MemberChaosOptions {
  readonly seed: number;
  /** etcd-1, etcd-2 … */
  readonly members: number;
  readonly durationMs: number;
}

/** The average time between the beginnings of two faults. */
const meanGapMs = 60_000;
const maxSpans = 100_000;

/**
 * Generates faults on the members of an etcd and on the links between them. It has its own randomness, so that the
 * other faults of a simulation are the same with any number of members.
 */
export function drawMemberChaos(options: MemberChaosOptions): readonly ScheduledFault[] {
  const { seed, members, durationMs } = options;
  const random = forkRandom(seed, "schedule of the members");
  const spans: ScheduledFault[] = [];
  let atMs = 5000;
  while (spans.length < maxSpans) {
    atMs += Math.round(-Math.log(1 - random.nextFloat()) * meanGapMs);
    if (atMs >= durationMs) break;
    const lastsMs = Math.min(Math.round(500 + 20_000 * random.nextFloat()), durationMs - atMs);
    for (const fault of drawFaults(random, members)) spans.push({ atMs, lastsMs, fault });
  }
  return spans;
}

/** One fault, or the cuts that separate a member from all others. */
function drawFaults(random: Random, members: number): readonly FaultSpec[] {
  const whole = (below: number) => Math.floor(random.nextFloat() * below);
  const number = 1 + whole(members);
  const member = `etcd-${number}`;
  const linkTo = (step: number) => `${member}:etcd-${1 + ((number - 1 + step) % members)}`;
  const kind = random.nextFloat();
  if (kind < 0.25) return [{ kind: "etcdDown", member }];
  if (kind < 0.4) return [{ kind: "pause", node: member }];
  if (kind < 0.6) {
    return Array.from({ length: members - 1 }, (_, index) => ({
      kind: "blackhole",
      link: linkTo(index + 1),
    }));
  }
  const link = linkTo(1 + whole(members - 1));
  if (kind < 0.8) return [{ kind: "blackhole", link }];
  return [{ kind: "latency", link, latencyMs: 1 + whole(400), jitterMs: 20 }];
}
