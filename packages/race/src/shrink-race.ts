import type { PlannedFault } from "./model/race-fault.ts";
import { type RaceHooks, type RaceOptions, runRace } from "./run-race.ts";
import type { RaceResult } from "./schedule/race-options.ts";
import { type SmallestRace, shrinkPlan } from "./schedule/shrink-plan.ts";

/** Options of `shrinkRace`. */
export interface ShrinkRaceOptions extends Pick<RaceHooks, "clock" | "signal"> {
  /** Called before each rerun. */
  onAttempt?(plan: readonly PlannedFault[]): void;
}

/**
 * Reruns a failed race with fewer faults, to find the fewest that still cause its first violation. If the signal
 * aborts, it returns the smallest plan found so far.
 */
export function shrinkRace(
  options: RaceOptions,
  result: RaceResult,
  { onAttempt, ...hooks }: ShrinkRaceOptions = {},
): Promise<SmallestRace> {
  return shrinkPlan(result, async (plan, { kind }) => {
    if (hooks.signal?.aborted) return false;
    onAttempt?.(plan);
    const onMoment: RaceHooks["onMoment"] = (violation) => violation.kind !== kind;
    // A rerun that is aborted during startup has not reproduced anything.
    const rerun = await runRace({ ...options, plan }, { ...hooks, onMoment }).catch(
      () => undefined,
    );
    return rerun?.moments.some((violation) => violation.kind === kind) ?? false;
  });
}
