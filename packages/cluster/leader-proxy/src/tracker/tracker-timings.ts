import type { Clock } from "@leaderlab/clock";
import { type Backoff, createBackoff } from "@leaderlab/election-core";

/** Health check timings for backends and etcd, in milliseconds. */
export interface TrackerTimings {
  /** The interval between health checks. Default: 1000. */
  readonly checkIntervalMs: number;
  /** The timeout for connecting and for each health check. Default: 2000. */
  readonly checkTimeoutMs: number;
  /** The maximum delay between reconnection attempts. Default: 2000. */
  readonly longestBackoffMs: number;
}

/** The default timings, which detect a hung leader within 3 s. */
export const defaultTimings: TrackerTimings = {
  checkIntervalMs: 1000,
  checkTimeoutMs: 2000,
  longestBackoffMs: 2000,
};

/** Creates the backoff for reconnecting to a backend or to etcd. */
export function reconnectBackoff(
  clock: Clock,
  timings: TrackerTimings,
  signal: AbortSignal,
): Backoff {
  return createBackoff(clock, signal, { firstMs: 100, longestMs: timings.longestBackoffMs });
}
