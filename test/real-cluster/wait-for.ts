import { createRealClock, poll } from "@leaderlab/clock";

export const clock = createRealClock();

/** Polls `find` until it returns a value. After `timeoutMs`, it rejects with an error that names `what`. */
export async function waitFor<T>(
  what: string,
  find: () => T | false | undefined | Promise<T | false | undefined>,
  timeoutMs = 240_000,
): Promise<T> {
  const found = await poll(clock, find, { timeoutMs, intervalMs: 300 });
  if (found === undefined) throw new Error(`Timed out while waiting for ${what}.`);
  return found;
}

/** Like `waitFor`, but also tries again if `find` rejects. */
export function retry<T>(what: string, find: () => Promise<T | false | undefined>): Promise<T> {
  return waitFor(what, () => find().catch(() => undefined));
}

/** Starts a stopwatch, and returns the function that reads it, in seconds. */
export function startStopwatch(): () => number {
  const startMs = clock.now();
  return () => Math.round((clock.now() - startMs) / 10) / 100;
}
