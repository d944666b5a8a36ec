import type { Clock } from "@leaderlab/clock";
import { type BucketTx, type DatabaseName, updateBuckets } from "./buckets.ts";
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

/** Decides when `runTransactions` may skip reads, and waits in their place. */
export interface ReadSkipper {
  readonly clock: Pick<Clock, "now">;
  /** Returns whether a read that took this long lets all later read-only work be skipped. */
  isFast(readMs: number): boolean;
  /** Waits in place of the round trips that were skipped before a write, or before the end. */
  wait(roundTrips: number): Promise<void>;
}

/** Makes the transactions one after another. Rejects with a `DatabaseError` when one fails. */
export async function runTransactions(
  store: KeyValueStore,
  plan: readonly PlannedTransaction[],
  skipper?: ReadSkipper,
): Promise<void> {
  let isSkipping = false;
  let skippedRoundTrips = 0;
  const transact = async (
    tx: BucketTx,
    { database, bucket, reads, writes }: PlannedTransaction,
  ) => {
    const path = [database, bucket] as const;
    for (let index = 0; index < reads; index++) {
      const sentMs = skipper?.clock.now() ?? 0;
      await tx.get(path, `${index}`);
      if (skipper === undefined || writes !== undefined) continue;
      isSkipping = skipper.isFast(skipper.clock.now() - sentMs);
      if (isSkipping) return reads - index - 1;
    }
    if (writes !== undefined) await tx.put(path, writes, Buffer.alloc(1));
    return 0;
  };
  for (const transaction of plan) {
    if (isSkipping && transaction.writes === undefined) {
      skippedRoundTrips += transaction.reads + 1;
      continue;
    }
    if (isSkipping) await skipper?.wait(skippedRoundTrips);
    skippedRoundTrips = await updateBuckets(store, (tx) => transact(tx, transaction)).catch(
      (error: unknown) => {
        throw error instanceof DatabaseError ? describeFailure(error, transaction) : error;
      },
    );
  }
  if (isSkipping) await skipper?.wait(skippedRoundTrips);
}

function describeFailure(
  error: DatabaseError,
  { errorPrefix, missingBucketError }: PlannedTransaction,
): DatabaseError {
  const reason = (error instanceof EtcdReadError && missingBucketError) || error.message;
  const message = errorPrefix === undefined ? reason : `${errorPrefix}: ${reason}`;
  return new DatabaseError(message, { cause: error, code: error.code });
}
