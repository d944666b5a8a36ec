import { listCosts } from "./change-costs.ts";
import { computeTimings, grantedTtlMs, keepAliveMs, seconds, timingOf } from "./compute-timings.ts";
import { electionOptions, noticeMs, noticesInTime } from "./election-settings.ts";
import { applyProfile } from "./recommendations.ts";
import {
  fixedTimes,
  type LeaderCheck,
  partitionedShutdownMs,
  type TimingSettings,
} from "./timing-settings.ts";
import { minWatchdogTtlSeconds } from "./watchdog.ts";

/** Upper limits that the settings should guarantee. */
export interface TimingTarget {
  /** The longest acceptable outage, as the readiness probe sees it (the `outageSeen` timing). */
  readonly maxOutageMs?: number;
  /** The longest acceptable split brain (the `overlapPaused` and `overlapCut` timings). */
  readonly maxOverlapMs?: number;
}

/** Settings that meet a target, or an explanation of why none do. */
export interface Suggestion {
  /** The lnd flags and probe fields to change. Empty if no change is needed or none would help. */
  readonly changes: readonly string[];
  /** Notes on trade-offs, or on why the target is impossible. */
  readonly remarks: readonly string[];
  /** The settings with the changes applied. */
  readonly settings: TimingSettings;
  /** Whether `settings` meet the whole target. */
  readonly isMet: boolean;
}

/** Health check intervals to try, longest first, because frequent checks put load on etcd. */
const intervalsMs = [60_000, 30_000, 20_000, 15_000, 10_000, 5000, 3000, 2000, 1000];
const timeoutsMs = [2000, 1000];
/** The fastest probe to suggest. More frequent probes would put noticeable load on the node. */
const fastestProbe = { periodMs: 1000, timeoutMs: 1000 } as const;
/** With a TTL below this, a single slow etcd response can cost a node its leadership. */
const safeTtlSeconds = 6;
const maxTtlSeconds = 600;

const untestedRemark =
  "the tested settings for these safeguards miss the target, so these values are calculated, and have not run on real lnd";

/** Suggests the tested profile that suits a node's safeguards, whether or not its settings conflict. */
export function suggestProfile(current: TimingSettings): Suggestion {
  return toSuggestion(current, applyProfile(current), {});
}

/**
 * Finds consistent settings that meet a target. It keeps the current ones if they do, and otherwise
 * prefers the tested profile, if need be with a faster probe. Only if that misses the target does it
 * calculate values, with the TTL closest to the current one and as few other changes as possible.
 */
export function suggestSettings(current: TimingSettings, target: TimingTarget): Suggestion {
  const probe = {
    ...current.probe,
    periodMs: Math.min(current.probe.periodMs, fastestProbe.periodMs),
    timeoutMs: Math.min(current.probe.timeoutMs, fastestProbe.timeoutMs),
  };
  const profile = applyProfile(current);
  const known = [current, profile, { ...profile, probe }].find(
    (candidate) => noticesInTime(candidate) && isMet(candidate, target),
  );
  if (known !== undefined) return toSuggestion(current, known, target);
  // The watchdog decides when a leader stops, so a faster health check would gain nothing.
  const checkGroups = current.watchdog
    ? [[current.leaderCheck]]
    : candidateChecks(current.leaderCheck);
  const bases = checkGroups.flatMap((checks) =>
    [current, { ...current, probe }].flatMap((base) =>
      checks.map((leaderCheck) => ({ ...base, leaderCheck })),
    ),
  );
  for (const base of bases) {
    const found = withEachTtl(base, target).find((candidate) => isMet(candidate, target));
    if (found === undefined) continue;
    const suggestion = toSuggestion(current, found, target);
    return { ...suggestion, remarks: [...suggestion.remarks, untestedRemark] };
  }
  const remarks = explainUnmetTarget(current, withEachTtl(bases.at(-1) ?? current), target);
  return { settings: current, isMet: false, changes: [], remarks };
}

function isMet(settings: TimingSettings, { maxOutageMs, maxOverlapMs }: TimingTarget): boolean {
  const { outageMs, overlapMs } = worstCaseOf(settings);
  return outageMs <= (maxOutageMs ?? Infinity) && overlapMs <= (maxOverlapMs ?? Infinity);
}

/** Returns the worst-case outage and split brain durations, to compare with a `TimingTarget`. */
export function worstCaseOf(settings: TimingSettings): { outageMs: number; overlapMs: number } {
  const timings = computeTimings(settings);
  return {
    outageMs: timingOf(timings, "outageSeen").maxMs,
    overlapMs: Math.max(
      timingOf(timings, "overlapPaused").maxMs,
      timingOf(timings, "overlapCut").maxMs,
    ),
  };
}

/** Returns the current health check and faster alternatives, grouped by attempts and timeout. */
function candidateChecks(current: LeaderCheck): readonly (readonly LeaderCheck[])[] {
  const fasterChecks = [current.timeoutMs, ...timeoutsMs].map((ms) => {
    return { ...current, attempts: 1, timeoutMs: Math.min(current.timeoutMs, ms) };
  });
  return [current, ...fasterChecks.slice(current.attempts === 1 ? 1 : 0)].map((check) => [
    check,
    ...intervalsMs
      .filter((ms) => ms < check.intervalMs)
      .map((intervalMs) => ({ ...check, intervalMs })),
  ]);
}

/**
 * Returns a copy of the settings for each viable TTL, starting with the TTL closest to the current
 * value. A new TTL leaves a 25% margin over the detection time.
 */
function withEachTtl(
  settings: TimingSettings,
  { maxOutageMs = Infinity }: TimingTarget = {},
): readonly TimingSettings[] {
  const withTtl = (ttlSeconds: number) => ({ ...settings, ttlSeconds });
  const detectionSeconds = noticeMs(settings) / 1000;
  const minTtl = settings.watchdog
    ? minWatchdogTtlSeconds
    : Math.max(
        fixedTimes.minTtlSeconds,
        Math.ceil(detectionSeconds) + Math.ceil(detectionSeconds / 4),
      );
  const ttls = noticesInTime(settings) ? [settings.ttlSeconds] : [];
  // Each extra second of TTL adds a second to the outage.
  const marginMs =
    minTtl > maxTtlSeconds ? -1 : maxOutageMs - worstCaseOf(withTtl(minTtl)).outageMs;
  for (let ttl = minTtl; ttl <= maxTtlSeconds && (ttl - minTtl) * 1000 <= marginMs; ttl++) {
    ttls.push(ttl);
  }
  const distance = (ttl: number) => Math.abs(ttl - settings.ttlSeconds);
  return ttls.toSorted((a, b) => distance(a) - distance(b)).map(withTtl);
}

/**
 * Explains which limit cannot be met even with the fastest health checks, or that the two limits
 * conflict.
 */
function explainUnmetTarget(
  current: TimingSettings,
  fastestSettings: readonly TimingSettings[],
  { maxOutageMs = Infinity, maxOverlapMs = Infinity }: TimingTarget,
): string[] {
  const cases = fastestSettings.map(worstCaseOf);
  const minimum = (name: "outageMs" | "overlapMs", candidates = cases) =>
    Math.min(...candidates.map((candidate) => candidate[name]));
  const { outageLimit, overlapLimit } = current.watchdog
    ? {
        outageLimit: `the watchdog needs a TTL of ${minWatchdogTtlSeconds} s, and a successor must start to serve`,
        overlapLimit: "a leader that was paused serves until its watchdog wakes too",
      }
    : {
        outageLimit: `etcd grants no TTL below ${fixedTimes.minTtlSeconds} s, a leader must notice within the TTL, and its successor must start to serve`,
        overlapLimit: "a leader that was paused serves until its next check",
      };
  const remarks: string[] = [];
  if (maxOutageMs < minimum("outageMs")) {
    remarks.push(
      `an outage of at most ${seconds(maxOutageMs)} is not possible: the shortest that settings can ensure is ` +
        `${seconds(minimum("outageMs"))}, because ${outageLimit}`,
    );
  }
  if (maxOverlapMs < minimum("overlapMs")) {
    remarks.push(
      `two leaders for at most ${seconds(maxOverlapMs)} is not possible: the shortest that settings can ensure is ` +
        `${seconds(minimum("overlapMs"))}, because ${overlapLimit}`,
    );
  }
  if (remarks.length > 0) return remarks;
  const outageMs = minimum(
    "outageMs",
    cases.filter((candidate) => candidate.overlapMs <= maxOverlapMs),
  );
  const overlapMs = minimum(
    "overlapMs",
    cases.filter((candidate) => candidate.outageMs <= maxOutageMs),
  );
  return [
    `an outage of at most ${seconds(maxOutageMs)} contradicts two leaders for at most ${seconds(maxOverlapMs)}. ` +
      `Allow an outage of ${seconds(outageMs)}, or two leaders for ${seconds(overlapMs)}`,
    `a leader that is cut off keeps serving while lnd shuts down, which can take ${seconds(partitionedShutdownMs(current))}. Only a ` +
      "long TTL keeps its successor from serving meanwhile, but it also lengthens the outage after a crash. To get both, " +
      "run lnd under the watchdog",
  ];
}

function toSuggestion(
  current: TimingSettings,
  settings: TimingSettings,
  { maxOverlapMs }: TimingTarget,
): Suggestion {
  const describeSettings = (candidate: TimingSettings) => [
    ...Object.entries(electionOptions(candidate)).map(([name, value]) => `--${name}=${value}`),
    `probe period ${candidate.probe.periodMs / 1000}s`,
    `probe timeout ${candidate.probe.timeoutMs / 1000}s`,
  ];
  const before = describeSettings(current);
  const changes = describeSettings(settings).filter((text) => !before.includes(text));
  const marginMs = grantedTtlMs(settings) - keepAliveMs(settings);
  const remarks =
    settings.ttlSeconds < safeTtlSeconds
      ? [`with this TTL a node loses leadership if etcd does not respond for ${seconds(marginMs)}`]
      : [];
  if (changes.length > 0 && maxOverlapMs === undefined && !settings.watchdog) {
    remarks.push(
      `without the watchdog, these settings still allow a split brain of ${seconds(worstCaseOf(settings).overlapMs)}`,
    );
  }
  return { settings, isMet: true, changes, remarks: [...listCosts(current, settings), ...remarks] };
}
