import type { PlannedFault } from "./model/race-fault.ts";
import { type RaceHooks, type RaceOptions, runRace } from "./run-race.ts";
import type { RaceResult } from "./schedule/race-options.ts";
import { getControlDuration, type SmallestRace, shrinkPlan } from "./schedule/shrink-plan.ts";

/** Options of `shrinkRace`. */
export interface ShrinkRaceOptions extends Pick<RaceHooks, "clock" | "signal"> {
  /** Called before each rerun. */
  onAttempt?(plan: readonly PlannedFault[]): void;
}

/**
 * Reruns a failed race with fewer faults, to find the fewest that still cause its first violation. If the signal
 * aborts, it returns the smallest plan found so far.
 */
export async function shrinkRace(
  options: RaceOptions,
  result: RaceResult,
  { onAttempt, ...hooks }: ShrinkRaceOptions = {},
): Promise<SmallestRace> {
  let lastFailure = result;
  let hasControl = false;
  const smallest = await shrinkPlan(result, async (plan, { kind }) => {
    if (hooks.signal?.aborted) return false;
    onAttempt?.(plan);
    const onMoment: RaceHooks["onMoment"] = (violation) => violation.kind !== kind;
    const durationMs =
      plan.length === 0 ? getControlDuration(lastFailure, kind) : options.durationMs;
    // A rerun that is aborted during startup has not reproduced anything.
    const ttlMs = result.evidence.measuredTtlMs ?? options.ttlMs;
    const rerun = await runRace(
      { ...options, ttlMs, plan, durationMs },
      { ...hooks, onMoment },
    ).catch(() => undefined);
    if (plan.length === 0) hasControl = !hooks.signal?.aborted;
    if (!rerun?.moments.some((violation) => violation.kind === kind)) return false;
    lastFailure = rerun;
    return true;
  });
  const blamesFaults = smallest.isTried && smallest.plan.length > 0;
  return blamesFaults && !hasControl ? { ...smallest, mayNeedNoFault: true } : smallest;
}
