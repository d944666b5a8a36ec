import { boltTexts } from "../errors/bolt-texts.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";

/**
 * Returns the part of a store whose keys start with `prefix`, as a store of its own. Closing it
 * leaves the underlying store open.
 */
export function prefixStore(
  store: Pick<KeyValueStore, "update" | "view">,
  prefix: string,
): KeyValueStore {
  const start = Buffer.from(prefix);
  const addPrefix = (key: Buffer) => Buffer.concat([start, key]);
  let isClosed = false;
  const checkOpen = () => {
    if (isClosed) throw new DatabaseError(boltTexts.notOpen);
  };
  return {
    async update(work) {
      checkOpen();
      return store.update((tx) =>
        work({
          get: (key) => tx.get(addPrefix(key)),
          put: (key, value) => tx.put(addPrefix(key), value),
          delete: (key) => tx.delete(addPrefix(key)),
        }),
      );
    },
    async view(work) {
      checkOpen();
      return store.view((view) =>
        work({
          get: (key) => view.get(addPrefix(key)),
          async scan(from, to, options) {
            const entries = await view.scan(addPrefix(from), addPrefix(to), options);
            return entries.map(({ key, value }) => ({ key: key.subarray(start.length), value }));
          },
        }),
      );
    },
    async close() {
      isClosed = true;
    },
  };
}
