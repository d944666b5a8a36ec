import type { Moment } from "./evidence/moments.ts";
import { causeOf } from "./faults/cause-of.ts";
import type { PlannedFault } from "./faults/race-fault.ts";
import type { RaceHooks } from "./race-hooks.ts";
import { type RaceOptions, type RaceResult, runRace } from "./run-race.ts";

/** How a failing race is made smaller. */
export interface ShrinkRaceOptions extends Pick<RaceHooks, "clock" | "signal"> {
  /** Called before each attempt. */
  onAttempt?(plan: readonly PlannedFault[]): void;
}

/** A race that shows a kind of moment with few faults. */
export interface SmallestRace {
  readonly plan: readonly PlannedFault[];
  /** Whether it was played, and not only taken from the failing run. */
  readonly isTried: boolean;
}

/**
 * Looks for the fewest faults with which a race still shows its first moment, by running it again: first with none, if
 * there was none before it, then with each fault alone, then without one after the other. It ends when the signal
 * aborts, with the smallest plan until then.
 */
export async function shrinkRace(
  options: RaceOptions,
  { moments, faults, plan }: RaceResult,
  { onAttempt, ...hooks }: ShrinkRaceOptions = {},
): Promise<SmallestRace> {
  const [first] = moments;
  if (first === undefined) throw new RangeError("shrinkRace: this race shows no moment to keep");
  const count = faults.filter(({ fromMs }) => fromMs <= first.fromMs).length;
  let smallest: SmallestRace = { plan: plan.slice(0, count), isTried: false };
  const fails = async (smaller: readonly PlannedFault[]) => {
    if (hooks.signal?.aborted) return false;
    onAttempt?.(smaller);
    const hasFailed = await showsAgain({ ...options, plan: smaller }, first, hooks);
    if (hasFailed) smallest = { plan: smaller, isTried: true };
    return hasFailed;
  };
  if (count <= 1) return { ...smallest, isTried: true };
  const likely = faults.findLastIndex(({ fromMs }) => fromMs === causeOf(first, faults)?.fromMs);
  const order = [likely, ...smallest.plan.keys()].filter(
    (at, index, all) => all.indexOf(at) === index,
  );
  for (const at of order) {
    if (await fails(plan.slice(at, at + 1))) return smallest;
  }
  for (let at = smallest.plan.length - 1; at >= 0; at--)
    await fails(smallest.plan.toSpliced(at, 1));
  return smallest;
}

async function showsAgain(
  options: RaceOptions,
  wanted: Moment,
  hooks: Pick<RaceHooks, "clock" | "signal">,
): Promise<boolean> {
  let isShown = false;
  try {
    const { moments } = await runRace(options, {
      ...hooks,
      onMoment: ({ kind }) => {
        isShown ||= kind === wanted.kind;
        return !isShown;
      },
    });
    return isShown || moments.some(({ kind }) => kind === wanted.kind);
  } catch {
    // Ended in the middle, or a copy did not start in time.
    return false;
  }
}
