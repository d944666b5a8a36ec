import { ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { AdapterError } from "../model/adapter.ts";

/** The app runs in another process, so the flows wait in real time. */
export const clock = createRealClock();

/** How long to poll at a fixed interval before backing off. Most apps catch up within this time. */
const steadyMs = 300;
const intervalMs = 10;
const maxIntervalMs = 500;

/** Repeats `attempt` until it stops throwing. After `timeoutMs`, it rejects with the last error. */
export async function eventually<T>(
  attempt: () => Promise<T>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<T> {
  let lastError: unknown;
  const tryOnce = async () => {
    try {
      return { value: await attempt() };
    } catch (error) {
      if (error instanceof AdapterError) throw error;
      lastError = error;
      return undefined;
    }
  };
  const endMs = clock.now() + timeoutMs;
  const first = { timeoutMs: Math.min(timeoutMs, steadyMs), intervalMs, signal };
  const rest = () => ({ ...first, timeoutMs: endMs - clock.now(), maxIntervalMs });
  const result = (await poll(clock, tryOnce, first)) ?? (await poll(clock, tryOnce, rest()));
  if (result === undefined) throw lastError;
  return result.value;
}

/** Waits until a promise has settled, but for at most `ms`. */
export async function awaitEnd(ms: number, promise: unknown, signal?: AbortSignal): Promise<void> {
  const settled = Promise.allSettled([promise]);
  await withTimeout(clock, ms, settled, { signal }).catch(ignoreTimeout);
}

/** Like `Promise.all`, but leaves nothing running when it rejects. */
export async function awaitAll<T>(promises: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(promises);
  return Promise.all(promises);
}

/** Ignores a request's error. The check of the balances decides whether the app has acted correctly. */
export const mayFail = <T>(request: Promise<T>) => request.catch(() => undefined);
