import type { Countdown } from "./mechanism-view.ts";

/** Returns the state at `atMs` of a timer that runs from `startMs` to `dueMs`. */
export function countDown(startMs: number, dueMs: number, atMs: number): Countdown {
  // Rounding hides the floating-point error of the subtraction, which would turn 90 s into 91 s.
  const totalMs = Math.round(dueMs - startMs);
  return { totalMs, leftMs: Math.max(0, Math.min(totalMs, Math.round(dueMs - atMs))) };
}
