import type { Clock } from "@leaderlab/clock";
import type { Span } from "./spans.ts";

/** A stall: this process or a copy was kept from running for `lateMs`, until `atMs`. */
export interface Lag {
  readonly atMs: number;
  readonly lateMs: number;
}

const sampleIntervalMs = 50;
/** Delays up to this long are normal scheduling jitter. */
const ignoredLagMs = 20;

/**
 * Measures stalls until the returned function is called. On an overloaded machine even a correct copy may stop late.
 * Each sample is the larger of the event loop's lag and `readCpuWaitMs`, the longest time that a copy has waited for a
 * processor since the previous sample.
 */
export function measureLag(
  clock: Clock,
  onLag: (lateMs: number) => void,
  readCpuWaitMs: () => number = () => 0,
): () => void {
  let dueMs = clock.now() + sampleIntervalMs;
  const timer = clock.setTimer(sampleIntervalMs, () => {
    const lateMs = Math.max(clock.now() - dueMs, readCpuWaitMs());
    if (lateMs > ignoredLagMs) onLag(lateMs);
    dueMs = clock.now() + sampleIntervalMs;
    timer.reset(sampleIntervalMs);
  });
  return () => timer.cancel();
}

/**
 * We measure one stall at a time, but a copy can be stalled at each step of stopping: when its timer fires, when it
 * prints that it has stopped, and when this process reads that line. So it is allowed three times the longest stall.
 */
const lagMultiplier = 3;
/** A stall can take this long to show in a copy's output. */
const lookbackMs = 2000;
/** A stall is recorded at the first sample after it, which can be just after the violation that it caused. */
const lookaheadMs = 2 * sampleIntervalMs;

/** Returns how much longer a violation in this span must last to count, given the stalls around it. */
export function lagAllowanceMs({ fromMs, toMs }: Span, lags: readonly Lag[]): number {
  const nearby = lags.filter(
    ({ atMs, lateMs }) => atMs >= fromMs - lookbackMs && atMs - lateMs <= toMs + lookaheadMs,
  );
  return lagMultiplier * nearby.reduce((max, { lateMs }) => Math.max(max, lateMs), 0);
}

/** A stall of this length can make a request time out, and so cost a copy its attempt to take the lock. */
const minCostlyStallMs = 300;

/** Returns how much longer all copies may be idle in this span. A series of stalls can starve them, so these add up. */
export function idleAllowanceMs(span: Span, lags: readonly Lag[]): number {
  const stalledMs = lags
    .filter(
      ({ atMs, lateMs }) => lateMs >= minCostlyStallMs && atMs > span.fromMs && atMs <= span.toMs,
    )
    .reduce((sum, { lateMs }) => sum + lateMs, 0);
  return Math.max(lagAllowanceMs(span, lags), lagMultiplier * stalledMs);
}
