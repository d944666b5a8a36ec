import type { Clock } from "@leaderlab/clock";

/** How long a program may take to start. It is generous, because the machine may be busy. */
export const startTimeoutMs = 60_000;
/** The pause between two attempts to reach a program. */
export const retryDelayMs = 50;

/** Calls `isDone` until it returns true. Resolves with false if that takes longer than `timeoutMs`. */
export async function poll(
  clock: Clock,
  timeoutMs: number,
  isDone: () => boolean | Promise<boolean>,
): Promise<boolean> {
  const deadlineMs = clock.now() + timeoutMs;
  while (!(await isDone())) {
    if (clock.now() >= deadlineMs) return false;
    await clock.sleep(retryDelayMs);
  }
  return true;
}
