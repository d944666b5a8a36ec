import type { Clock } from "@leaderlab/clock";
import { type DatabaseName, updateBuckets } from "./buckets.ts";
import { EtcdReadError } from "./etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";

/**
 * A transaction that lnd makes on data that a simulated node does not keep. It reads one key at a
 * time and then commits, even if it wrote nothing, so on etcd it takes `reads + 1` round trips.
 */
export interface PlannedTransaction {
  readonly database: DatabaseName;
  /** The top-level bucket that lnd reads. */
  readonly bucket: string;
  readonly reads: number;
  /** The name of a placeholder value to write, which takes one more read. Default: no write. */
  readonly writes?: string;
  /** What lnd puts before the error if the transaction fails. */
  readonly errorPrefix?: string;
  /** lnd's error after a failed read from etcd, whose driver reports the bucket as missing. */
  readonly missingBucketError?: string;
}

/** Returns one read-only transaction on a bucket for each number of reads. */
export function planReads(
  database: DatabaseName,
  bucket: string,
  ...readCounts: readonly number[]
): PlannedTransaction[] {
  return readCounts.map((reads) => ({ database, bucket, reads }));
}

/** A database that answers a read within this many milliseconds counts as nearby. */
const nearbyMs = 5;

/**
 * Makes the transactions one after another. Rejects with a `DatabaseError` when one fails.
 *
 * With `skipIfNearby`, the reads are timed on that clock, and a fast one skips all later reads.
 * Resolves with whether that happened.
 */
export async function runTransactions(
  store: KeyValueStore,
  plan: readonly PlannedTransaction[],
  skipIfNearby?: Pick<Clock, "now">,
): Promise<boolean> {
  let isNearby = false;
  for (const transaction of plan) {
    const { database, bucket, reads, writes } = transaction;
    if (isNearby && writes === undefined) continue;
    const path = [database, bucket] as const;
    try {
      await updateBuckets(store, async (tx) => {
        for (let index = 0; index < reads && !isNearby; index++) {
          const sentMs = skipIfNearby?.now() ?? 0;
          await tx.get(path, `${index}`);
          isNearby = skipIfNearby !== undefined && skipIfNearby.now() - sentMs < nearbyMs;
        }
        if (writes !== undefined) await tx.put(path, writes, Buffer.alloc(1));
      });
    } catch (error) {
      throw error instanceof DatabaseError ? describeFailure(error, transaction) : error;
    }
  }
  return isNearby;
}

function describeFailure(
  error: DatabaseError,
  { errorPrefix, missingBucketError }: PlannedTransaction,
): DatabaseError {
  const reason = (error instanceof EtcdReadError && missingBucketError) || error.message;
  const message = errorPrefix === undefined ? reason : `${errorPrefix}: ${reason}`;
  return new DatabaseError(message, { cause: error, code: error.code });
}
