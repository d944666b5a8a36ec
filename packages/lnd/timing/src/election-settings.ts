import { parseDuration } from "@leaderlab/clock";
import {
  failedCheckDurations,
  grantedTtlMs,
  seconds,
  watchdogKillRange,
} from "./compute-timings.ts";
import { sessionTtlSeconds } from "./leader-defaults.ts";
import type { TimingSettings } from "./timing-settings.ts";
import { minWatchdogTtlSeconds } from "./watchdog.ts";

/** The settings that determine whether a deposed leader notices in time. */
export type ElectionSettings = Pick<TimingSettings, "ttlSeconds" | "leaderCheck" | "watchdog">;

/**
 * Whether a leader that is partitioned from etcd detects the partition within one TTL. If it does
 * not, its successor is elected before it has even begun to shut down. Noticing in time does not rule
 * out split brain, because the shutdown hangs; see the `overlapCut` timing.
 */
export function noticesInTime(settings: ElectionSettings): boolean {
  return noticeMs(settings) < grantedTtlMs(settings);
}

/** Returns the longest time until a leader, or its watchdog, notices a partition from etcd. */
export function noticeMs(
  settings: ElectionSettings | Pick<ElectionSettings, "leaderCheck">,
): number {
  const checkMs = settings.leaderCheck.intervalMs + failedCheckDurations(settings).unreachableMs;
  return "watchdog" in settings ? Math.min(checkMs, watchdogKillRange(settings).maxMs) : checkMs;
}

/** The minimum usable health check timeout. Even a nearby etcd needs this long to respond. */
const minTimeoutMs = 10;

type CheckSettings = Pick<TimingSettings, "leaderCheck" | "etcdLatencyMs" | "watchdog"> &
  Partial<Pick<TimingSettings, "ttlSeconds">>;

/**
 * Explains why no leader could pass its own health check or the watchdog's with these settings.
 * Returns undefined if they are usable.
 */
export function explainBadCheck(settings: CheckSettings) {
  const found = findBadCheck(settings);
  return found && `${found.option} ${found.reason}`;
}

/** Returns the option with which no leader could stay up, if there is one. */
export function findBadCheck(settings: CheckSettings) {
  const { leaderCheck, etcdLatencyMs = 0, watchdog, ttlSeconds = Infinity } = settings;
  const { intervalMs, attempts, timeoutMs } = leaderCheck;
  if (watchdog && ttlSeconds < minWatchdogTtlSeconds) {
    const reason = `must be at least ${minWatchdogTtlSeconds}: otherwise the watchdog kills lnd`;
    return { option: "cluster.leader-session-ttl", reason };
  }
  if (intervalMs <= 0)
    return { option: "healthcheck.leader.interval", reason: "must be more than 0" };
  if (attempts <= 0 || timeoutMs >= minTimeoutMs + etcdLatencyMs) return undefined;
  const reason = `must be at least ${minTimeoutMs + etcdLatencyMs}ms: otherwise every check fails, and the leader stops`;
  return { option: "healthcheck.leader.timeout", reason };
}

/** Explains, with numbers, why a leader would not notice a partition in time. */
export function explainLateNotice(settings: ElectionSettings): string {
  const { intervalMs, attempts, timeoutMs, backoffMs } = settings.leaderCheck;
  if (attempts <= 0) {
    return "without attempts a leader never checks whether it still leads, so two nodes may lead forever";
  }
  const parts = [
    `interval ${seconds(intervalMs)}`,
    `timeout ${seconds(timeoutMs)} × ${attempts}`,
    ...(attempts > 1 ? [`backoff ${seconds(backoffMs)} × ${attempts - 1}`] : []),
  ];
  return (
    `the lease expires after ${seconds(grantedTtlMs(settings))}, but a leader may need ` +
    `${seconds(noticeMs(settings))} (${parts.join(" + ")}) to notice that it no longer leads`
  );
}

/** Explains why a leader could not stay up, or would notice a partition too late. Returns undefined if neither. */
export function explainTimingProblem(
  settings: ElectionSettings & Pick<TimingSettings, "etcdLatencyMs">,
): string | undefined {
  const lateNotice = noticesInTime(settings) ? undefined : explainLateNotice(settings);
  return explainBadCheck(settings) ?? lateNotice;
}

/** Converts election settings to lnd's option names and values. */
export function electionOptions({ ttlSeconds, leaderCheck }: ElectionSettings) {
  const duration = (ms: number) => `${ms / 1000}s`;
  return {
    "cluster.leader-session-ttl": `${ttlSeconds}`,
    "healthcheck.leader.interval": duration(leaderCheck.intervalMs),
    "healthcheck.leader.attempts": `${leaderCheck.attempts}`,
    "healthcheck.leader.timeout": duration(leaderCheck.timeoutMs),
    "healthcheck.leader.backoff": duration(leaderCheck.backoffMs),
  };
}

/** Reverses `electionOptions`, as for GetDebugInfo's config. Returns undefined if an option is missing or invalid. */
export function parseElectionOptions(
  options: Readonly<Record<string, string>>,
): ElectionSettings | undefined {
  const readMs = (name: string) =>
    parseDuration(options[`healthcheck.leader.${name}`] ?? "") ?? Number.NaN;
  const ttl = Number(options["cluster.leader-session-ttl"]);
  const leaderCheck = {
    intervalMs: readMs("interval"),
    attempts: Number(options["healthcheck.leader.attempts"]),
    timeoutMs: readMs("timeout"),
    backoffMs: readMs("backoff"),
  };
  if ([ttl, ...Object.values(leaderCheck)].some(Number.isNaN)) return undefined;
  return { ttlSeconds: sessionTtlSeconds(ttl), leaderCheck };
}
