import type { KeyIndex } from "./key-index.ts";

/**
 * What V8 needs for a record beside the bytes of its key and value: the object, the strings' headers, and its places in
 * the index and the log. Measured with Node 20 for a million small records.
 */
const recordOverheadBytes = 160;
/** The record of a deletion, which each key may still get: without space, deleting is what makes room. */
const deletionBytes = 100;
/** The same for a lease with one key. */
const leaseBytes = 320;

/** How much memory a store's content takes, in bytes. */
export function memoryBytes({ bytes, records, liveKeys }: KeyIndex, leases: number): number {
  const overhead = records * recordOverheadBytes + liveKeys * deletionBytes;
  return bytes + overhead + leases * leaseBytes;
}
