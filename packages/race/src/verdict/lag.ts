import type { Clock } from "@leaderlab/clock";
import type { Span } from "./spans.ts";

/** A timer of this process that fired `lateMs` too late. */
export interface Lag {
  readonly atMs: number;
  readonly lateMs: number;
}

const sampleIntervalMs = 50;
/** Delays up to this long are normal scheduling jitter. */
const ignoredLagMs = 20;

/**
 * Measures event loop lag until the returned function is called. On an overloaded machine the copies are delayed about
 * as much as this process, so even a correct copy may stop late.
 */
export function measureLag(clock: Clock, onLag: (lateMs: number) => void): () => void {
  let dueMs = clock.now() + sampleIntervalMs;
  const timer = clock.setTimer(sampleIntervalMs, () => {
    const lateMs = clock.now() - dueMs;
    if (lateMs > ignoredLagMs) onLag(lateMs);
    dueMs = clock.now() + sampleIntervalMs;
    timer.reset(sampleIntervalMs);
  });
  return () => timer.cancel();
}

/** A copy needs several steps to stop working, and each step can be delayed by the full lag. */
const lagMultiplier = 3;
/** A delay can take this long to show in a copy's output. */
const lookbackMs = 2000;

/** Returns how much longer a violation in this span must last to count, given the lag measured around it. */
export function lagAllowanceMs({ fromMs, toMs }: Span, lags: readonly Lag[]): number {
  const nearby = lags.filter(({ atMs }) => atMs >= fromMs - lookbackMs && atMs <= toMs);
  return lagMultiplier * nearby.reduce((max, { lateMs }) => Math.max(max, lateMs), 0);
}
