import {
  computeTimings,
  describeLeaseLoss,
  failedCheckDurations,
  seconds,
  timingOf,
} from "./compute-timings.ts";
import type { ElectionSettings } from "./election-settings.ts";
import { describeOutageHarm, toleratedOutageMs } from "./outage-threshold.ts";
import type { TimingSettings } from "./timing-settings.ts";

/**
 * Returns the probability that a partition of this length fails the leader's health check, so that
 * the leader exits although etcd returns. All attempts of one check must fall within the partition.
 */
export function failedCheckChance(settings: ElectionSettings, partitionMs: number): number {
  const exposedMs = partitionMs - failedCheckDurations(settings).unreachableMs;
  return Math.min(1, Math.max(0, exposedMs / settings.leaderCheck.intervalMs));
}

/**
 * Explains how a change makes needless failovers more likely. Returns undefined if it does not, for
 * any length of outage.
 */
export function explainNeedlessFailovers(
  before: ElectionSettings,
  after: ElectionSettings,
): string | undefined {
  // Both probabilities are linear in between, so they differ most at one of these lengths.
  const lengthsMs = [
    failedCheckDurations(after).unreachableMs + after.leaderCheck.intervalMs,
    failedCheckDurations(before).unreachableMs,
  ].filter(Number.isFinite);
  const percent = (settings: ElectionSettings, ms: number) =>
    Math.round(100 * failedCheckChance(settings, ms));
  const increase = (ms: number) => percent(after, ms) - percent(before, ms);
  const [ms] = lengthsMs.toSorted((a, b) => increase(b) - increase(a));
  if (ms === undefined || increase(ms) <= 0) return undefined;
  return (
    `short outages cause more needless failovers: losing etcd for ${seconds(ms)} makes the leader exit in ` +
    `${percent(after, ms)} % of cases instead of ${percent(before, ms)} %`
  );
}

/** Returns the worst cases that a user cares about, before and after a change of settings. */
function compareWorstCases(before: TimingSettings, after: TimingSettings) {
  const [oldTimings, newTimings] = [computeTimings(before), computeTimings(after)];
  return (
    [
      ["outageAfterCrash", `the outage after ${describeLeaseLoss(after)}`],
      ["overlapCut", "split brain during a partition"],
      ["overlapPaused", "split brain after a pause"],
    ] as const
  ).map(([name, subject]) => ({
    subject,
    oldMs: timingOf(oldTimings, name).maxMs,
    newMs: timingOf(newTimings, name).maxMs,
  }));
}

/** Lists the worst cases that a change of settings shortens, as clauses without a full stop. */
export function listGains(before: TimingSettings, after: TimingSettings): readonly string[] {
  return compareWorstCases(before, after)
    .filter(({ oldMs, newMs }) => newMs < oldMs)
    .map(
      ({ subject, oldMs, newMs }) => `${subject} drops from ${seconds(oldMs)} to ${seconds(newMs)}`,
    );
}

/** Lists what gets worse with a change of settings. Each item is a clause without a full stop. */
export function listCosts(before: TimingSettings, after: TimingSettings): readonly string[] {
  const longerTimings = compareWorstCases(before, after)
    .filter(({ oldMs, newMs }) => newMs > oldMs)
    .map(
      ({ subject, oldMs, newMs }) =>
        `${subject} can last ${seconds(newMs)} instead of ${seconds(oldMs)}`,
    );
  const [oldOutageMs, newOutageMs] = [toleratedOutageMs(before), toleratedOutageMs(after)];
  const shorterOutage =
    newOutageMs < oldOutageMs
      ? `an etcd outage of ${seconds(newOutageMs)} can ${describeOutageHarm(after)}, instead of one of ${seconds(oldOutageMs)}`
      : undefined;
  // With the handover, the watchdog kills a leader long before its own check can fail.
  const needless = after.handover ? undefined : explainNeedlessFailovers(before, after);
  return [needless, ...longerTimings, shorterOutage].filter((cost) => cost !== undefined);
}
