import type { KeyIndex } from "./key-index.ts";

/**
 * V8's overhead per record: the object, string headers, and its slots in the index and the log.
 * A million small records took 143 bytes each on Node 26, and as many tombstones 149.
 */
const recordOverheadBytes = 160;
/**
 * Reserved for each live key's tombstone, because deleting must still work when the store is full.
 */
const deletionBytes = recordOverheadBytes;
/** V8's overhead per lease with one key. */
const leaseBytes = 380;

/** How much memory a store's content takes, in bytes. */
export function memoryBytes({ bytes, records, liveKeys }: KeyIndex, leases: number): number {
  const overhead = records * recordOverheadBytes + liveKeys * deletionBytes;
  return bytes + overhead + leases * leaseBytes;
}
