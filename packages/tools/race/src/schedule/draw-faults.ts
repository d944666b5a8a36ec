import type { Random } from "@leaderlab/clock";
import { type PlannedFault, type RaceFaultKind, standbyFaultKinds } from "../model/race-fault.ts";

/** The inputs that determine the order and durations of a round of faults. */
export interface RoundOptions {
  /** The TTL of the program's leases. */
  readonly ttlMs: number;
  /** The interval of a periodic job, or 0. Faults are lengthened so that the job runs while they are active. */
  readonly periodMs: number;
  /** Whether the TTL is read from the program's leases. If not, `kill` comes first, to show whether and when the lock expires. */
  readonly hasLeaseTtl: boolean;
  readonly etcdMembers: number;
  /** The kinds of fault to include. */
  readonly kinds: readonly RaceFaultKind[];
  readonly isFirst: boolean;
  /** Whether the first round starts with a fault-free period, which exposes leases that are never renewed. */
  readonly hasWarmUp: boolean;
}

/** Latency at startup lets every copy see that there is no leader yet, which exposes check-then-set elections. */
export const slowStart: PlannedFault = { kind: "slow", isAtStart: true, afterMs: 0, lastsMs: 1000 };

/**
 * Generates the first half of a round: one fault of each selected kind, with random durations. Faults that should cause a
 * takeover outlast the lease. The first round starts with the faults that find the most bugs.
 * Later rounds are shuffled.
 */
export function drawRound(random: Random, options: RoundOptions): readonly PlannedFault[] {
  const { ttlMs, periodMs, hasLeaseTtl, etcdMembers, isFirst, hasWarmUp } = options;
  const draw = createDrawer(random, periodMs);
  const outage = draw("outage", 1.1 * ttlMs, 1.3 * ttlMs, 1);
  const longFaults = [
    draw("cut", 2 * ttlMs, 2.4 * ttlMs, 2),
    draw("freeze", 1.2 * ttlMs, 1.4 * ttlMs, 1),
  ];
  const kill = draw("kill", 300, 1000);
  const terminate = draw("terminate", 300, 1000);
  const shortFaults = [draw("reset", 0, 0), draw("etcdAway", 500, 1500)];
  const slow = draw("slow", 2 * ttlMs, 3 * ttlMs);
  if (etcdMembers > 1) {
    shortFaults.push({
      ...draw("memberAway", ttlMs, 2 * ttlMs),
      member: random.nextUint32() % etcdMembers,
    });
  }
  // A copy that has slept through the end of its term must campaign again.
  const comeback: PlannedFault = {
    kind: "killOthers",
    afterMs: 500 + periodMs,
    lastsMs: 300,
    awaitsTakeover: true,
  };
  const select = (faults: readonly PlannedFault[]) =>
    faults
      .flatMap((fault) => (fault.kind === "freeze" ? [fault, comeback] : [fault]))
      .filter(({ kind }) => options.kinds.includes(kind));
  if (!isFirst)
    return select(shuffle([outage, ...longFaults, kill, terminate, ...shortFaults, slow], random));
  // Latency would delay the handover after SIGTERM and hide an overlap. It widens the race for the lock after a kill.
  const before = [...shuffle(longFaults, random), outage, terminate, slow];
  const after = shuffle(shortFaults, random);
  const round = select(hasLeaseTtl ? [...before, kill, ...after] : [kill, ...before, ...after]);
  return round.map((fault, index) =>
    index === 0 && hasWarmUp ? { ...fault, afterMs: Math.round(1.5 * ttlMs) } : fault,
  );
}

/** Generates the second half of a round: faults in random order, and then those of a single standby. */
export function drawSecondHalf(
  random: Random,
  { ttlMs, periodMs, kinds }: Pick<RoundOptions, "ttlMs" | "periodMs" | "kinds">,
): readonly PlannedFault[] {
  const draw = createDrawer(random, periodMs);
  // The arguments are the shortest and the longest duration, and the job intervals to add.
  const faults = [
    draw("halfOpen", 1.4 * ttlMs, 1.6 * ttlMs, 1),
    draw("cutStandby", 1.3 * ttlMs, 1.5 * ttlMs),
    draw("delay", 2.4 * ttlMs, 2.6 * ttlMs, 1),
    draw("revoke", 0, 0),
    draw("deleteKey", 0, 0),
    draw("compact", 0, 0),
    draw("errors", 1.1 * ttlMs, 1.3 * ttlMs, 1),
  ];
  const election = (): PlannedFault => ({ ...draw("kill", 300, 1000), awaitsTakeover: true });
  const isSelected = ({ kind }: PlannedFault) => kinds.includes(kind);
  const shuffled = shuffle(faults, random)
    .filter(isSelected)
    .flatMap((fault): PlannedFault[] => {
      if (fault.kind === "delay") return [fault, { ...fault, hasShortDelay: true }];
      return standbyFaultKinds.includes(fault.kind) ? [fault, election()] : [fault];
    });
  // These come last, because a restart repairs a standby that an earlier fault has broken. Each one sends its target to
  // the back of the queue, so from the second on, the target has another standby behind it.
  const single = [
    draw("terminateStandby", 100, 300),
    draw("cutOneStandby", 1.3 * ttlMs, 1.5 * ttlMs),
    draw("killStandby", 100, 300),
  ].filter(isSelected);
  const repeats = single.length === 1 ? single.map((fault) => ({ ...fault })) : [];
  return [...shuffled, ...single, ...repeats];
}

/** Returns a function that draws a fault which lasts from `minMs` to `maxMs`, plus a number of job intervals. */
function createDrawer(random: Random, periodMs: number) {
  const randomBetween = (min: number, max: number) =>
    Math.round(min + random.nextFloat() * (max - min));
  return (kind: RaceFaultKind, minMs: number, maxMs: number, periods = 0): PlannedFault => ({
    kind,
    afterMs: randomBetween(400, 900) + periodMs,
    lastsMs: randomBetween(minMs, maxMs) + periods * periodMs,
  });
}

function shuffle<Item>(items: readonly Item[], random: Random): Item[] {
  const remaining = [...items];
  return items.flatMap(() => remaining.splice(random.nextUint32() % remaining.length, 1));
}
