import type { KeyIndex } from "./key-index.ts";

/**
 * V8's overhead per record: the object, string headers, and its slots in the index and the log.
 * Measured on Node 20 with a million small records.
 */
const recordOverheadBytes = 160;
/**
 * Reserved for each live key's tombstone, because deleting must still work when the store is full.
 */
const deletionBytes = 100;
/** V8's overhead per lease with one key. */
const leaseBytes = 320;

/** How much memory a store's content takes, in bytes. */
export function memoryBytes({ bytes, records, liveKeys }: KeyIndex, leases: number): number {
  const overhead = records * recordOverheadBytes + liveKeys * deletionBytes;
  return bytes + overhead + leases * leaseBytes;
}
