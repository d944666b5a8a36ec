import { KeyedQueue } from "../async/keyed-queue.ts";
import type { KeyValueStore, KeyValueTx } from "./key-value-store.ts";
import { scanMap } from "./scan-map.ts";

/** An in-memory store whose contents can be inspected and copied. */
export interface MemoryStore extends KeyValueStore {
  /** The values, by latin1 key. */
  readonly entries: Map<string, Buffer>;
}

/** Creates an in-memory store with the given entries. Default: none. */
export function createMemoryStore(
  initial: Iterable<readonly [key: string, value: Buffer]> = [],
): MemoryStore {
  const entries = new Map(initial);
  const transactions = new KeyedQueue();
  return {
    entries,
    update: (work) =>
      transactions.run("", async () => {
        const writes = new Map<string, Buffer | undefined>();
        const tx: KeyValueTx = {
          get: async (key) => {
            const name = key.toString("latin1");
            return writes.has(name) ? writes.get(name) : entries.get(name);
          },
          put: (key, value) => writes.set(key.toString("latin1"), value),
          delete: (key) => writes.set(key.toString("latin1"), undefined),
        };
        const result = await work(tx);
        for (const [name, value] of writes) {
          if (value === undefined) entries.delete(name);
          else entries.set(name, value);
        }
        return result;
      }),
    view: (work) =>
      work({
        get: async (key) => entries.get(key.toString("latin1")),
        scan: async (start, end, options) => scanMap(entries, start, end, options),
      }),
    close: async () => {},
  };
}
