import { AsyncQueue } from "@leaderlab/clock";
import { RpcError } from "@leaderlab/rpc";

/**
 * The maximum number of items buffered for a slow subscriber. An overflow ends its subscription.
 */
const maxBuffered = 10_000;

/** Publishes items to any number of subscribers, in order. */
export interface Broadcast<T> {
  publish(item: T): void;
  /** Whether anyone would receive an item, so that building one can be skipped otherwise. */
  readonly hasSubscribers: boolean;
  /**
   * Receives every item from this call on, until the signal aborts. Iterating throws
   * RESOURCE_EXHAUSTED if the subscriber falls too far behind.
   */
  subscribe(signal: AbortSignal): Subscription<T>;
}

/**
 * A subscription, which ends when the loop over it exits. If you never iterate over it, call
 * `stop`.
 */
export interface Subscription<T> extends AsyncIterable<T> {
  stop(): void;
}

/** Creates a broadcast without subscribers. */
export function createBroadcast<T>(): Broadcast<T> {
  const listeners = new Set<(item: T) => void>();
  return {
    get hasSubscribers() {
      return listeners.size > 0;
    },
    publish(item) {
      for (const listener of listeners) listener(item);
    },
    subscribe(signal) {
      const queue = new AsyncQueue<T>({ capacity: maxBuffered });
      const close = (error?: RpcError) => {
        listeners.delete(listener);
        signal.removeEventListener("abort", stop);
        queue.close(error);
      };
      const stop = () => close();
      const listener = (item: T) => {
        if (!queue.push(item)) close(new RpcError("RESOURCE_EXHAUSTED", "too slow"));
      };
      listeners.add(listener);
      if (signal.aborted) stop();
      else signal.addEventListener("abort", stop, { once: true });
      async function* read(): AsyncGenerator<T> {
        try {
          yield* queue;
        } finally {
          stop();
        }
      }
      return { stop, [Symbol.asyncIterator]: read };
    },
  };
}

/**
 * Waits until `predicate` returns true, checking it now and after each item. Resolves with false if
 * the signal aborts first.
 */
export async function until<T>(
  broadcast: Broadcast<T>,
  predicate: () => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  if (predicate()) return true;
  for await (const _item of broadcast.subscribe(signal)) if (predicate()) return true;
  return false;
}
