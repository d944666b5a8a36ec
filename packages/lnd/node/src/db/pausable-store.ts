import { type Clock, untilResumed } from "@leaderlab/clock";
import type { KeyValueStore } from "./key-value-store.ts";

const pausedError = new Error("the process is paused");

/**
 * Wraps a store so that no transaction starts, commits or returns while the process is paused. One
 * that a pause interrupts is rolled back and retried, because it would lock out the other nodes
 * that share a lab's store. Waiting transactions reject when `signal` aborts.
 */
export function createPausableStore(
  store: KeyValueStore,
  clock: Clock,
  signal: AbortSignal,
): KeyValueStore {
  const run = async <T>(transact: () => Promise<T>): Promise<T> => {
    for (;;) {
      const resumed = untilResumed(clock, signal);
      if (resumed) await resumed;
      try {
        return await transact();
      } catch (error) {
        if (error !== pausedError) throw error;
      } finally {
        await untilResumed(clock, signal);
      }
    }
  };
  return {
    update: (work) =>
      run(() =>
        store.update(async (tx) => {
          const result = await work(tx);
          if (untilResumed(clock)) throw pausedError;
          return result;
        }),
      ),
    view: (work) => run(() => store.view(work)),
    close: () => store.close(),
  };
}
