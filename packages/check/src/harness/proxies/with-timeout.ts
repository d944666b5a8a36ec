import type { Clock } from "@leaderlab/clock";

/** Runs `wait` with a timeout, and resolves with whether it finished in time. */
export async function withTimeout(
  clock: Clock,
  timeoutMs: number,
  wait: (signal: AbortSignal) => Promise<unknown>,
): Promise<boolean> {
  const timeout = new AbortController();
  const timer = clock.setTimer(timeoutMs, () => timeout.abort(new Error("timed out")));
  try {
    await wait(timeout.signal);
    return true;
  } catch (error) {
    if (timeout.signal.aborted) return false;
    throw error;
  } finally {
    timer.cancel();
  }
}
