import type { PlannedFault } from "../model/race-fault.ts";
import { causeOf } from "../verdict/describe-violation.ts";
import type { Violation } from "../verdict/violations.ts";
import type { RaceResult } from "./race-options.ts";

/** The shortest plan found that leads to a violation. */
export interface SmallestRace {
  readonly plan: readonly PlannedFault[];
  /** True if the violation was seen with exactly this plan. Otherwise the plan just lists the faults before the violation. */
  readonly isTried: boolean;
  /** Set if time ran out before a rerun could show whether the violation also occurs without these faults. */
  readonly mayNeedNoFault?: true;
}

/**
 * Searches for the fewest faults that reproduce the first violation of a race. It tries each fault alone, starting with
 * the likely cause, and then drops faults one by one. `reproduces` reruns the race with a plan.
 */
export async function shrinkPlan(
  { moments, faults, plan }: Pick<RaceResult, "moments" | "faults" | "plan">,
  reproduces: (plan: readonly PlannedFault[], violation: Violation) => Promise<boolean>,
): Promise<SmallestRace> {
  const [firstViolation] = moments;
  if (firstViolation === undefined)
    throw new RangeError("shrinkRace: this race has no violation to reproduce");
  const earlierFaults = plan.slice(
    0,
    faults.filter(({ fromMs }) => fromMs <= firstViolation.fromMs).length,
  );
  const cause = causeOf(firstViolation, faults);
  if (cause === undefined) return { plan: [], isTried: true };
  let smallest: SmallestRace = { plan: earlierFaults, isTried: false };
  const attempt = async (candidate: readonly PlannedFault[]) => {
    const failed = await reproduces(candidate, firstViolation);
    if (failed) smallest = { plan: candidate, isTried: true };
    return failed;
  };
  const likelyCause = plan[faults.indexOf(cause)];
  // A violation before any fault has hit the leader usually needs no fault at all.
  const triesEmptyFirst = earlierFaults.every(({ isAtStart }) => isAtStart);
  if (triesEmptyFirst && (await attempt([]))) return smallest;
  for (const fault of new Set([likelyCause, ...earlierFaults])) {
    if (fault === undefined) continue;
    // A standby fault does its damage only in the election that follows it.
    const index = plan.indexOf(fault);
    if (
      !(await attempt(
        fault.awaitsTakeover ? plan.slice(Math.max(0, index - 1), index + 1) : [fault],
      ))
    )
      continue;
    if (!triesEmptyFirst) await attempt([]);
    return smallest;
  }
  // With two faults, dropping either would repeat a single-fault attempt.
  for (const fault of earlierFaults.toReversed()) {
    if (smallest.plan.length > 2) await attempt(smallest.plan.filter((other) => other !== fault));
  }
  if (!smallest.isTried && earlierFaults.length > 1) await attempt(earlierFaults);
  // The single faults may only have failed to reproduce it because their reruns were shorter.
  if (smallest.isTried) await attempt([]);
  return smallest;
}

/** The time for a violation to be detected, and for the timing of two runs to differ. */
const controlMarginMs = 2000;

/**
 * Returns how long a rerun without faults must last. A bug that takes some time to show would otherwise be blamed on a
 * fault, only because the race with that fault was longer.
 */
export function getControlDuration(
  failed: Pick<RaceResult, "moments" | "ttlMs" | "longestGapMs">,
  kind: Violation["kind"],
): number {
  const { moments, ttlMs = 0, longestGapMs } = failed;
  const fromMs = moments.find((violation) => violation.kind === kind)?.fromMs ?? 0;
  return Math.max(ttlMs, fromMs + (kind === "none" ? longestGapMs : 0)) + controlMarginMs;
}
