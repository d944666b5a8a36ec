import { grantedTtlMs, keepAliveMs, seconds, watchdogKillRange } from "./compute-timings.ts";
import type { TimingSettings } from "./timing-settings.ts";
import { getWatchdogSchedule } from "./watchdog.ts";

type OutageSettings = Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs" | "watchdog">;

/** grpc-go's default connection backoff. The first delay has no jitter. */
const backoff = { initialMs: 1000, multiplier: 1.6, maxMs: 120_000, jitter: 0.2 } as const;

/**
 * Returns the length from which an etcd outage can cause split brain or, with the watchdog, get
 * nodes killed. It is in milliseconds, rounded down to a whole second, and at least one.
 */
export function toleratedOutageMs(settings: OutageSettings): number {
  // After the outage, the watchdog still has to read the lease.
  const readMs = getWatchdogSchedule(settings.ttlSeconds).intervalMs;
  const killMs = Math.floor((watchdogKillRange(settings).minMs - readMs) / 1000) * 1000;
  return Math.max(1000, Math.min(splitBrainOutageMs(settings), killMs));
}

/** Names what an etcd outage of `toleratedOutageMs` can do, as in "it can cause split brain". */
export function describeOutageHarm({ watchdog }: OutageSettings): string {
  return watchdog ? "make the watchdog kill nodes" : "cause split brain";
}

/**
 * Returns the shortest etcd outage that can cause split brain without the watchdog, in milliseconds,
 * rounded down to a whole second.
 *
 * etcd's client gives up its session one TTL after the last keep-alive, which may already be a third
 * of a TTL old when etcd stops. If the last refused dial is followed by a backoff that ends after
 * that deadline, the node stops renewing its lease. lnd doesn't notice, and can lead without a key.
 */
export function splitBrainOutageMs(settings: OutageSettings): number {
  const deadlineMs = grantedTtlMs(settings) - keepAliveMs(settings);
  if (backoff.initialMs >= deadlineMs) return 0;
  // The earliest and latest time of each dial, measured from the start of the outage.
  let earliestMs: number = backoff.initialMs;
  let latestMs: number = backoff.initialMs;
  let delayMs: number = backoff.initialMs;
  for (;;) {
    delayMs = Math.min(backoff.maxMs, delayMs * backoff.multiplier);
    const longestDelayMs = delayMs * (1 + backoff.jitter);
    // Once the delay has reached its maximum, the earliest and latest times cover every moment.
    if (latestMs + longestDelayMs >= deadlineMs || delayMs === backoff.maxMs)
      return Math.floor(Math.max(earliestMs, deadlineMs - longestDelayMs) / 1000) * 1000;
    earliestMs += delayMs * (1 - backoff.jitter);
    latestMs += longestDelayMs;
  }
}

/** Explains, with numbers, how short an etcd outage is enough for split brain, or for a kill that prevents it. */
export function explainSplitBrainOutage(settings: OutageSettings): string {
  const cause = settings.watchdog
    ? "gRPC's reconnect backoff can outlast a node's lease"
    : "gRPC's reconnect backoff can outlast a standby's lease, and lnd doesn't notice that it has expired, so the standby can become a second leader";
  return (
    `an etcd outage of ${seconds(toleratedOutageMs(settings))} or more can ${describeOutageHarm(settings)}, although the TTL is ` +
    `${seconds(grantedTtlMs(settings))}: ${cause}`
  );
}

/** Says up to which length of an etcd outage the advice to use these settings holds. */
export function explainAdviceLimit(settings: OutageSettings): string {
  const limit = seconds(toleratedOutageMs(settings));
  return `this holds for etcd outages below ${limit}, and a longer one can ${describeOutageHarm(settings)}`;
}
