import { grantedTtlMs, keepAliveMs, seconds } from "./compute-timings.ts";
import type { TimingSettings } from "./timing-settings.ts";

/** grpc-go's default connection backoff. The first delay has no jitter. */
const backoff = { initialMs: 1000, multiplier: 1.6, maxMs: 120_000, jitter: 0.2 } as const;

/**
 * Returns the shortest etcd outage that can cause split brain, in milliseconds, rounded down to a
 * whole second.
 *
 * etcd's client gives up its session one TTL after the last keep-alive, which may already be a third
 * of a TTL old when etcd stops. If the last refused dial is followed by a backoff that ends after
 * that deadline, the node stops renewing its lease. lnd doesn't notice, and can lead without a key.
 */
export function splitBrainOutageMs(
  settings: Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs">,
): number {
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

/** Explains, with numbers, how short an etcd outage is enough for split brain. */
export function explainSplitBrainOutage(
  settings: Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs">,
): string {
  return (
    `an etcd outage of ${seconds(Math.max(1000, splitBrainOutageMs(settings)))} or more can cause split brain, although the TTL is ` +
    `${seconds(grantedTtlMs(settings))}: gRPC's reconnect backoff can outlast a standby's lease, and lnd doesn't notice that it has expired, so the standby can become a second leader`
  );
}

/** Says up to which length of an etcd outage the advice to use these settings holds. */
export function explainAdviceLimit(
  settings: Pick<TimingSettings, "ttlSeconds" | "etcdLatencyMs">,
): string {
  const limit = seconds(Math.max(1000, splitBrainOutageMs(settings)));
  return `this holds for etcd outages below ${limit}, and a longer one can cause split brain`;
}
