import { RpcError } from "@leaderlab/rpc";

/** How many items may wait for a slow subscriber; one more ends its subscription. */
const maxWaiting = 10_000;

/** Publishes items to subscribers, in order. */
export interface Notices<T> {
  publish(notice: T): void;
  /** Later items, until the signal aborts. Throws RESOURCE_EXHAUSTED for a slow subscriber. */
  subscribe(signal: AbortSignal): Subscription<T>;
}

/** The published items; must be stopped, unless it was iterated, which stops it. */
export interface Subscription<T> extends AsyncIterable<T> {
  stop(): void;
}

/** Starts without subscribers. A subscription begins with the call, not with the first read. */
export function createNotices<T>(): Notices<T> {
  const listeners = new Set<(notice: T) => void>();
  return {
    publish: (notice) => {
      for (const listener of listeners) listener(notice);
    },
    subscribe(signal) {
      const waiting: T[] = [];
      let wake = () => {};
      const listener = (notice: T) => {
        waiting.push(notice);
        if (waiting.length > maxWaiting) listeners.delete(listener);
        wake();
      };
      listeners.add(listener);
      const stop = () => {
        listeners.delete(listener);
        signal.removeEventListener("abort", stop);
        isStopped = true;
        wake();
      };
      let isStopped = false;
      if (signal.aborted) stop();
      else signal.addEventListener("abort", stop, { once: true });
      async function* read(): AsyncGenerator<T> {
        try {
          while (!isStopped) {
            if (waiting.length > maxWaiting) throw new RpcError("RESOURCE_EXHAUSTED", "too slow");
            if (waiting.length > 0) yield waiting.shift() as T;
            else {
              await new Promise<void>((resolve) => {
                wake = resolve;
              });
            }
          }
        } finally {
          stop();
        }
      }
      return { stop, [Symbol.asyncIterator]: read };
    },
  };
}

/** Waits for a condition, which is checked now and after each item; false when the signal aborts first. */
export async function until<T>(
  notices: Notices<T>,
  isMet: () => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  if (isMet()) return true;
  for await (const _notice of notices.subscribe(signal)) if (isMet()) return true;
  return false;
}
