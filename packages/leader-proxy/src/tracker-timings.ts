import type { Clock } from "@leaderlab/clock";
import { type Backoff, createBackoff } from "@leaderlab/election";

/** How closely backends and etcd are watched, in milliseconds. */
export interface TrackerTimings {
  /** The interval between two requests that show whether a backend, or etcd, still answers. Default 1000. */
  readonly checkIntervalMs: number;
  /** The timeout for an answer and for connecting. Default 2000. */
  readonly checkTimeoutMs: number;
  /** The longest wait before an unreachable backend is tried again. Default 2000. */
  readonly longestBackoffMs: number;
}

/** The defaults: a leader that hangs is detected within 3 s. */
export const defaultTimings: TrackerTimings = {
  checkIntervalMs: 1000,
  checkTimeoutMs: 2000,
  longestBackoffMs: 2000,
};

/** The waits between attempts to reach a backend or etcd. */
export function reconnectBackoff(
  clock: Clock,
  timings: TrackerTimings,
  signal: AbortSignal,
): Backoff {
  return createBackoff(clock, signal, { firstMs: 100, longestMs: timings.longestBackoffMs });
}
