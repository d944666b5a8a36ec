import type { Random } from "@leaderlab/clock";
import type { PlannedFault, RaceFaultKind } from "./race-fault.ts";

/** What a plan of faults depends on, besides chance. */
export interface PlanOptions {
  /** The time to live of the program's leases. */
  readonly ttlMs: number;
  /** A program without leases most probably leaves its key behind when it is killed. */
  readonly hasLeases: boolean;
  readonly etcdMembers: number;
  /** The first round begins with the faults that find most mistakes. */
  readonly isFirst: boolean;
}

/** Copies that start together on slow links all see that nobody leads yet. */
export const slowStart: PlannedFault = { kind: "slow", isAtStart: true, afterMs: 0, lastsMs: 1000 };

/**
 * One round of faults, each kind once, with lengths that are drawn. Faults after which others must take over outlast a
 * lease. The first round begins with some quiet time, in which work may take longer than the lease that it needs; then
 * come the faults that find most mistakes. Later rounds have them in any order.
 */
export function drawRound(
  random: Random,
  { ttlMs, hasLeases, etcdMembers, isFirst }: PlanOptions,
): readonly PlannedFault[] {
  const between = (least: number, most: number) =>
    Math.round(least + random.nextFloat() * (most - least));
  const fault = (kind: RaceFaultKind, leastMs: number, mostMs: number): PlannedFault => ({
    kind,
    afterMs: between(400, 900),
    lastsMs: between(leastMs, mostMs),
  });
  const outage = fault("outage", 1.1 * ttlMs, 1.3 * ttlMs);
  const long = [fault("cut", 2 * ttlMs, 2.4 * ttlMs), fault("freeze", 1.2 * ttlMs, 1.4 * ttlMs)];
  const kill = fault("kill", 300, 1000);
  const terminate = fault("terminate", 300, 1000);
  const short = [
    fault("reset", 0, 0),
    fault("etcdAway", 500, 1500),
    fault("slow", 2 * ttlMs, 3 * ttlMs),
    ...(etcdMembers > 1 ? [fault("memberAway", ttlMs, 2 * ttlMs)] : []),
  ];
  if (!isFirst) return shuffled([outage, ...long, kill, terminate, ...short], random);
  // Slow links or a restart of etcd would delay the handover after SIGTERM, and hide an overlap in it.
  const usual = [...shuffled(long, random), outage, terminate, ...shuffled(short, random)];
  const [first = kill, ...others] = hasLeases ? [...usual, kill] : [kill, ...usual];
  return [{ ...first, afterMs: Math.round(1.5 * ttlMs) }, ...others];
}

function shuffled<Item>(items: readonly Item[], random: Random): Item[] {
  const left = [...items];
  return items.flatMap(() => left.splice(random.nextUint32() % left.length, 1));
}
