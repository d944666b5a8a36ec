import type { Random } from "@leaderlab/clock";
import { forkRandom } from "@leaderlab/cluster-core/memory";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { ScheduledFault } from "./scheduled-fault.ts";

export interface MemberChaosOptions {
  readonly seed: number;
  /** The number of members, named etcd-1, etcd-2 and so on. */
  readonly members: number;
  readonly durationMs: number;
}

/** The mean interval between the starts of two faults. */
const meanGapMs = 60_000;

/**
 * Generates faults on etcd members and their peer links. It uses a separate random stream, so that
 * the simulation's other faults do not depend on the number of members.
 */
export function generateMemberChaos(options: MemberChaosOptions): readonly ScheduledFault[] {
  const { seed, members, durationMs } = options;
  const random = forkRandom(seed, "schedule of the members");
  const schedule: ScheduledFault[] = [];
  let atMs = 5000;
  for (;;) {
    atMs += Math.round(-Math.log(1 - random.nextFloat()) * meanGapMs);
    if (atMs >= durationMs) break;
    const lastsMs = Math.min(Math.round(500 + 20_000 * random.nextFloat()), durationMs - atMs);
    for (const fault of randomFaults(random, members)) schedule.push({ atMs, lastsMs, fault });
  }
  return schedule;
}

/** Returns one fault, or the set of partitions that isolates one member. */
function randomFaults(random: Random, members: number): readonly FaultSpec[] {
  const randomInt = (bound: number) => Math.floor(random.nextFloat() * bound);
  const memberNumber = 1 + randomInt(members);
  const member = `etcd-${memberNumber}`;
  const linkTo = (step: number) => `${member}:etcd-${1 + ((memberNumber - 1 + step) % members)}`;
  const roll = random.nextFloat();
  if (roll < 0.25) return [{ kind: "etcdDown", member }];
  if (roll < 0.4) return [{ kind: "pause", node: member }];
  if (roll < 0.6) {
    return Array.from({ length: members - 1 }, (_, index) => ({
      kind: "blackhole",
      link: linkTo(index + 1),
    }));
  }
  const link = linkTo(1 + randomInt(members - 1));
  if (roll < 0.8) return [{ kind: "blackhole", link }];
  return [{ kind: "latency", link, latencyMs: 1 + randomInt(400), jitterMs: 20 }];
}
