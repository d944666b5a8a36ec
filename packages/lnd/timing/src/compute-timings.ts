import { formatRoundedSeconds } from "@leaderlab/clock";
import {
  etcdRoundTrips,
  fixedTimes,
  partitionedShutdownMs,
  type TimingSettings,
  takeoverRange,
} from "./timing-settings.ts";
import { assumesFence, getWatchdogSchedule, guardTimes, hasHandover } from "./watchdog.ts";

/**
 * The durations that `computeTimings` returns. With the handover, `outageAfterStop` also covers a
 * crash of lnd, and `outageAfterCrash` is a crash of its machine.
 */
export type TimingName =
  | "leaseEnd"
  | "outageAfterStop"
  | "outageAfterCrash"
  | "outageSeen"
  | "detectDeposed"
  | "detectCut"
  | "detectProbe"
  | "overlapPaused"
  | "overlapCut"
  | "overlapSeen";

/** The best and worst case of one duration. */
export interface Timing {
  readonly name: TimingName;
  /** A human-readable description. */
  readonly title: string;
  readonly minMs: number;
  /** The worst case. Infinity means that it may never happen. */
  readonly maxMs: number;
  /** A human-readable derivation of `maxMs`. */
  readonly formula: string;
}

/**
 * Computes how long failovers and split brains last in a cluster of real lnd and etcd. Only the
 * leader's own settings matter.
 *
 * The formulas assume that etcd is up unless stated otherwise, that Postgres is reachable, and
 * that clocks do not drift. They do not cover two cases:
 * - Nodes that share a `--cluster.id` can lead at the same time indefinitely.
 * - After an etcd outage longer than `splitBrainOutageMs`, a standby can lead without a key and every
 * leader exits at its next check, so without a supervisor no leader remains. The watchdog kills
 * such nodes instead, and needs a supervisor too.
 */
export function computeTimings(settings: TimingSettings): readonly Timing[] {
  return [...leaseTimings(settings), ...detectionTimings(settings), ...overlapTimings(settings)];
}

/** Returns the timing with this name. Throws if it is missing. */
export function timingOf(timings: readonly Timing[], name: TimingName): Timing {
  const found = timings.find((timing) => timing.name === name);
  if (found === undefined) throw new Error(`unknown timing ${name}`);
  return found;
}

/** Returns the TTL that etcd grants, which is at least its minimum. */
export function grantedTtlMs({ ttlSeconds }: Pick<TimingSettings, "ttlSeconds">): number {
  return Math.max(ttlSeconds, fixedTimes.minTtlSeconds) * 1000;
}

/** How late a response may be without moving the next keep-alive to a later tick. */
const tickToleranceMs = 50;

/**
 * Returns the keep-alive interval: a third of the TTL after each response, rounded up to the client's
 * tick. Mirrors: etcd clientv3.
 */
export function keepAliveMs(
  settings: Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs">,
): number {
  const { keepAliveTickMs } = fixedTimes;
  const dueMs = grantedTtlMs(settings) / 3 + roundTripMs(settings) - tickToleranceMs;
  return Math.ceil(dueMs / keepAliveTickMs) * keepAliveTickMs;
}

/** Returns the round trip to etcd. Even a nearby etcd takes a moment. */
function roundTripMs({ etcdLatencyMs = 0 }: Pick<TimingSettings, "etcdLatencyMs">): number {
  return etcdLatencyMs + 2;
}

function leaseTimings(settings: TimingSettings): readonly Timing[] {
  const { probe, etcdLatencyMs = 0 } = settings;
  const takeover = takeoverRange(settings);
  const ttlMs = grantedTtlMs(settings);
  const earliestMs = ttlMs - keepAliveMs(settings);
  const latestMs = ttlMs + fixedTimes.expiryTickMs + etcdLatencyMs / 2;
  const readyMs = probe.periodMs * probe.successThreshold + probe.timeoutMs;
  const lease = `TTL ${seconds(ttlMs)} + etcd's expiry tick ${seconds(fixedTimes.expiryTickMs)}${etcdLatencyMs > 0 ? ` + a keep-alive in transit ${seconds(etcdLatencyMs / 2)}` : ""}`;
  const takeoverText = `takeover ${seconds(takeover.maxMs)}`;
  // The sessions of a lost or frozen machine stay open, so the fence waits for them.
  const fenceMs = assumesFence(settings) ? guardTimes.fenceGraceMs : 0;
  const crashMs = latestMs + fenceMs + takeover.maxMs;
  const crashText = `${lease}${fenceMs > 0 ? ` + the fence's wait ${seconds(fenceMs)}` : ""} + ${takeoverText}`;
  const afterStop: Timing = {
    name: "outageAfterStop",
    title: "outage after a graceful stop",
    minMs: takeover.minMs,
    maxMs: latestMs + takeover.maxMs,
    formula:
      `stop ${seconds(fixedTimes.stopMs + etcdRoundTrips(settings).stop * etcdLatencyMs)} + ${takeoverText} if the next candidate is alive; a stopped follower's key ` +
      `blocks the candidates behind it for ${lease}`,
  };
  const handsOver = hasHandover(settings);
  return [
    {
      name: "leaseEnd",
      title: handsOver ? "a lost machine's key expires" : "a dead leader's key expires",
      minMs: earliestMs,
      maxMs: latestMs,
      formula: `${lease}; in the best case the last keep-alive was ${seconds(keepAliveMs(settings))} ago`,
    },
    handsOver ? handoverTiming(settings) : afterStop,
    {
      name: "outageAfterCrash",
      title: handsOver
        ? "outage after the leader's machine is lost, frozen or cut off"
        : "outage after a crash, kill -9 or pause of the leader",
      minMs: earliestMs + takeover.minMs,
      maxMs: crashMs,
      formula: crashText,
    },
    {
      name: "outageSeen",
      title: `no node is marked ready after ${describeLeaseLoss(settings)}, because the readiness probe lags`,
      minMs: earliestMs + takeover.minMs,
      maxMs: crashMs + readyMs,
      formula:
        `${crashText} + ready after ${probe.successThreshold} × period ${seconds(probe.periodMs)} ` +
        `+ timeout ${seconds(probe.timeoutMs)}`,
    },
  ];
}

/** Names the failure after which the successor waits for the lease, as in "after a crash". */
export function describeLeaseLoss(settings: TimingSettings): string {
  return hasHandover(settings) ? "the loss of a machine" : "a crash";
}

/** The watchdog connects to etcd, reads the keys, and sends the revocation. */
const handoverRoundTrips = 3;

function handoverTiming(settings: TimingSettings): Timing {
  const takeover = takeoverRange(settings);
  const revokeMs = guardTimes.handoverMs + handoverRoundTrips * (settings.etcdLatencyMs ?? 0);
  return {
    name: "outageAfterStop",
    title: "outage after a planned stop or a crash of lnd",
    minMs: takeover.minMs,
    maxMs: revokeMs + takeover.maxMs,
    formula: `the watchdog revokes the lease ${seconds(revokeMs)} + takeover ${seconds(takeover.maxMs)}`,
  };
}

/**
 * Returns how long after losing etcd a node is killed by its watchdog. Both ends are Infinity
 * without one.
 */
export function watchdogKillRange(
  settings: Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs" | "watchdog">,
) {
  if (!settings.watchdog) return { minMs: Infinity, maxMs: Infinity };
  const { marginMs, intervalMs } = getWatchdogSchedule(settings.ttlSeconds);
  const maxMs = grantedTtlMs(settings) - marginMs;
  // The watchdog may not have seen the last renewal yet, and etcd rounds a TTL down to seconds.
  const staleMs = keepAliveMs(settings) + intervalMs + 3 * roundTripMs(settings) + 1000;
  return { minMs: Math.max(0, maxMs - staleMs), maxMs };
}

/**
 * Returns how long a leader's health check takes to fail when etcd is unreachable
 * (`unreachableMs`), and when etcd reports that the node is no longer the leader (`deposedMs`).
 */
export function failedCheckDurations({ leaderCheck }: Pick<TimingSettings, "leaderCheck">) {
  const { attempts, timeoutMs, backoffMs } = leaderCheck;
  if (attempts <= 0)
    return { unreachableMs: Number.POSITIVE_INFINITY, deposedMs: Number.POSITIVE_INFINITY };
  const backoffsMs = (attempts - 1) * backoffMs;
  return { unreachableMs: attempts * timeoutMs + backoffsMs, deposedMs: backoffsMs };
}

/** Returns how long lnd's own health check takes to notice a lost key and a partition. */
function checkTimings(settings: TimingSettings): readonly [deposed: Timing, cut: Timing] {
  const { leaderCheck, etcdLatencyMs = 0 } = settings;
  const { intervalMs, attempts, timeoutMs, backoffMs } = leaderCheck;
  const checkDurations = failedCheckDurations(settings);
  const interval = `check interval ${seconds(intervalMs)}`;
  const backoffs = attempts > 1 ? ` + ${attempts - 1} × backoff ${seconds(backoffMs)}` : "";
  const responses =
    etcdLatencyMs > 0 ? ` + ${attempts} × round trip ${seconds(etcdLatencyMs)}` : "";
  const disabledNote = attempts <= 0 ? "0 attempts: the leader never checks" : undefined;
  return [
    {
      name: "detectDeposed",
      title: "a deposed leader notices, if it can reach etcd",
      minMs: checkDurations.deposedMs,
      maxMs: intervalMs + checkDurations.deposedMs + attempts * etcdLatencyMs,
      formula: disabledNote ?? `${interval}${backoffs}${responses}`,
    },
    {
      name: "detectCut",
      title: "a leader notices that it is cut off from etcd",
      // A check may already be in flight when the link is cut.
      minMs: Math.max(0, checkDurations.unreachableMs - etcdLatencyMs),
      maxMs: intervalMs + checkDurations.unreachableMs,
      formula:
        disabledNote ?? `${interval} + ${attempts} × timeout ${seconds(timeoutMs)}${backoffs}`,
    },
  ];
}

/** Like `checkTimings`, but the watchdog kills the leader unless its own check is quicker. */
function watchdogTimings(settings: TimingSettings): readonly Timing[] {
  const { etcdLatencyMs = 0, ttlSeconds } = settings;
  const [, cut] = checkTimings(settings);
  const kill = watchdogKillRange(settings);
  const { marginMs } = getWatchdogSchedule(ttlSeconds);
  const killsFirst = kill.maxMs <= cut.maxMs;
  return [
    {
      name: "detectDeposed",
      title: "the watchdog kills a deposed leader, if it can reach etcd",
      minMs: 0,
      maxMs: guardTimes.resignGraceMs + etcdLatencyMs,
      formula: `the time to exit after resigning ${seconds(guardTimes.resignGraceMs)}${etcdLatencyMs > 0 ? ` + round trip ${seconds(etcdLatencyMs)}` : ""}`,
    },
    {
      ...cut,
      ...(killsFirst && {
        title: "the watchdog kills a leader that is cut off from etcd",
        maxMs: kill.maxMs,
        formula: `TTL ${seconds(grantedTtlMs(settings))} minus the watchdog's margin ${seconds(marginMs)}`,
      }),
      minMs: Math.min(cut.minMs, kill.minMs),
    },
  ];
}

function detectionTimings(settings: TimingSettings): readonly Timing[] {
  const { probe } = settings;
  const failedProbesText = `${probe.failureThreshold} × period ${seconds(probe.periodMs)}`;
  return [
    ...(settings.watchdog ? watchdogTimings(settings) : checkTimings(settings)),
    {
      name: "detectProbe",
      title: "the probe marks a failing node as not ready",
      minMs: (probe.failureThreshold - 1) * probe.periodMs,
      maxMs: probe.failureThreshold * probe.periodMs + probe.timeoutMs,
      formula: `${failedProbesText} + timeout ${seconds(probe.timeoutMs)}`,
    },
  ];
}

/** Returns the shortest time from a partition until a successor serves. */
function successorReadyMs(settings: TimingSettings): number {
  return grantedTtlMs(settings) - keepAliveMs(settings) + takeoverRange(settings).minMs;
}

/**
 * Returns how long a partitioned leader without the watchdog may take to shut down before a split
 * brain can begin. It is negative if one can begin before the shutdown does.
 */
export function shutdownMarginMs(settings: TimingSettings): number {
  const noticeMs = settings.leaderCheck.intervalMs + failedCheckDurations(settings).unreachableMs;
  return successorReadyMs(settings) - noticeMs - fixedTimes.stopMs;
}

/** Returns the longest split brain after a pause and in a partition, for lnd on its own. */
function unguardedOverlaps(settings: TimingSettings) {
  const { leaderCheck, etcdLatencyMs = 0 } = settings;
  const checkDurations = failedCheckDurations(settings);
  const { intervalMs, attempts } = leaderCheck;
  const stopMs = fixedTimes.stopMs + etcdRoundTrips(settings).stop * etcdLatencyMs;
  // The interval of the first check begins before the node serves.
  const untilCheckMs = intervalMs - etcdRoundTrips(settings).serverStart * etcdLatencyMs;
  const pausedMs =
    Math.max(0, untilCheckMs) + checkDurations.deposedMs + attempts * etcdLatencyMs + stopMs;
  const shutdownMs = partitionedShutdownMs(settings);
  const partitionedMs = Math.max(0, shutdownMs - shutdownMarginMs(settings));
  const successorText = `minus at least ${seconds(successorReadyMs(settings))} until its successor serves`;
  return {
    paused: {
      maxMs: pausedMs,
      formula: "until the old leader's next check (see above) + its shutdown",
    },
    cut: {
      maxMs: partitionedMs,
      formula: `until the old leader notices (see above) + its shutdown ${seconds(shutdownMs)}, ${successorText}`,
    },
  };
}

const guardedOverlaps = {
  paused: {
    maxMs: guardTimes.wakeUpMs,
    formula: "until the watchdog wakes too; longer if the clock of a virtual machine stood still",
  },
  cut: { maxMs: 0, formula: "the watchdog kills the old leader before its lease expires" },
};

function overlapTimings(settings: TimingSettings): readonly Timing[] {
  const { probe, watchdog } = settings;
  const { paused, cut } = watchdog ? guardedOverlaps : unguardedOverlaps(settings);
  const longestMs = Math.max(paused.maxMs, cut.maxMs);
  const probeDelayMs = probe.failureThreshold * probe.periodMs + probe.timeoutMs;
  return [
    {
      name: "overlapPaused",
      title: `two leaders after a pause${watchdog ? "" : ", or after an etcd outage"}`,
      minMs: 0,
      ...paused,
    },
    {
      name: "overlapCut",
      title: "two leaders while the old one is cut off from etcd",
      minMs: 0,
      ...cut,
    },
    {
      name: "overlapSeen",
      title: "two nodes are marked ready, because the readiness probe lags",
      minMs: 0,
      maxMs: longestMs + probeDelayMs,
      formula: `the longest time with two leaders ${seconds(longestMs)} + probe failure detection ${seconds(probeDelayMs)}`,
    },
  ];
}

/** Formats milliseconds as `90 s`, `0.5 s` or `forever`. */
export function seconds(ms: number): string {
  if (!Number.isFinite(ms)) return "forever";
  return formatRoundedSeconds(ms, 3);
}
