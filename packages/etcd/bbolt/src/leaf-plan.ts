import type { Bucket, EntrySize } from "./bucket.ts";
import { defaultPageBytes, leafElementBytes, pageHeaderBytes } from "./page-format.ts";

/** Pages are filled to 90%, as in a file that etcd has defragmented. */
const fillLimitBytes = Math.trunc(defaultPageBytes * 0.9);
/** A leaf holds at least two entries, unless it is the last one of its bucket. */
const minEntries = 2;

/** A planned leaf page: its number of entries and its size in bytes. */
export interface LeafPlan {
  /** A copy of the first key, since the bucket may reuse its buffers. */
  readonly firstKey: Uint8Array;
  count: number;
  bytes: number;
}

/** Splits a bucket's entries into leaves. An empty bucket has none. */
export function planLeaves(bucket: Bucket): LeafPlan[] {
  const leaves: LeafPlan[] = [];
  let leaf: LeafPlan | undefined;
  for (const { key, valueBytes } of bucket.sizes?.() ?? entrySizes(bucket)) {
    const bytes = leafElementBytes + key.length + valueBytes;
    if (leaf === undefined || (leaf.count >= minEntries && leaf.bytes + bytes > fillLimitBytes)) {
      leaf = { firstKey: Uint8Array.from(key), count: 0, bytes: pageHeaderBytes };
      leaves.push(leaf);
    }
    leaf.count += 1;
    leaf.bytes += bytes;
  }
  return leaves;
}

function* entrySizes(bucket: Bucket): Iterable<EntrySize> {
  for (const { key, value } of bucket.entries()) yield { key, valueBytes: value.length };
}
