import { checkDurations, sleepsTooLong, toFinding } from "@leaderlab/check-lint";
import type { Finding, HeldState, Probe, TruthTable } from "@leaderlab/check-model";
import { lndStates } from "@leaderlab/lnd-timing";

/**
 * Reports PROBE009 if the 99th percentile of a probe's durations exceeds its timeout. With fewer
 * than 100 runs, that is the slowest run. Returns undefined for fewer than five runs, and for wait
 * scripts, which have no timeout.
 */
export function timeoutFinding(probe: Probe, durationsMs: readonly number[]): Finding | undefined {
  const [match] = checkDurations(probe, durationsMs);
  return match && toFinding({ ...match, rule: sleepsTooLong, name: probe.name });
}

/**
 * Returns the durations of a probe's runs against responsive nodes, in milliseconds, for
 * `timeoutFinding`. A run that timed out counts as at least its timeout.
 */
export function listDurations({ rows }: TruthTable): readonly number[] {
  const responsive: readonly HeldState[] = lndStates;
  return rows
    .filter(({ state }) => responsive.includes(state))
    .flatMap(({ runs }) => runs.map(({ durationMs }) => durationMs));
}
