import type { Clock } from "./clock.ts";

/** The options of `poll`. */
export interface PollOptions {
  readonly timeoutMs: number;
  /** The pause between two attempts. Default: 50. */
  readonly intervalMs?: number;
  /** The pause doubles after each attempt, up to this limit. Default: `intervalMs`, so it stays the same. */
  readonly maxIntervalMs?: number;
  /** Ends the wait early, with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Calls `find` until it returns something other than false or undefined, and resolves with that.
 * Resolves with undefined if the first attempt after the timeout fails too.
 *
 * @example
 * const isUp = await poll(clock, () => listens(port), { timeoutMs: 5000 });
 */
export async function poll<T>(
  clock: Pick<Clock, "now" | "sleep">,
  find: () => T | false | undefined | Promise<T | false | undefined>,
  { timeoutMs, intervalMs = 50, maxIntervalMs = intervalMs, signal }: PollOptions,
): Promise<T | undefined> {
  const endMs = clock.now() + timeoutMs;
  for (let pauseMs = intervalMs; ; pauseMs = Math.min(2 * pauseMs, maxIntervalMs)) {
    const found = await find();
    if (found !== false && found !== undefined) return found;
    if (clock.now() >= endMs) return undefined;
    await clock.sleep(pauseMs, signal);
  }
}
