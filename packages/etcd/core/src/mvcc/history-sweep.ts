import { type KvHash, KvHasher } from "../backend/kv-hash.ts";
import type { KeyValue } from "../common/responses.ts";
import type { ChangeLog } from "./change-log.ts";
import { KeptRecords } from "./kept-records.ts";
import type { KeyIndex } from "./key-index.ts";

export interface HistorySweepOptions {
  readonly index: KeyIndex;
  readonly log: ChangeLog;
  /** The records that the previous compaction kept. */
  readonly kept: KeptRecords;
  readonly previousRevision: number;
  readonly revision: number;
}

/**
 * Frees the records that one compaction made unreachable, in batches. It first sweeps the records that the previous
 * compaction kept, and then the log up to the compact revision. It also computes the hash at that revision, for later
 * HashKV requests.
 *
 * Example: a first compaction at 4, and a second at 6:
 *
 *     kept                  log                                    kept            log
 *     –                     [a@2] [a@3] [b@4] [b@5] [a@6 ✝]   →    [a@3 b@4]       [b@4] [b@5] [a@6 ✝]
 *     [a@3 b@4]             [b@4] [b@5] [a@6 ✝]               →    [b@5 a@6 ✝]     [a@6 ✝]
 *
 * Mirrors: scheduleCompaction in etcd server/storage/mvcc/kvstore_compaction.go.
 */
export class HistorySweep {
  readonly revision: number;
  readonly #options: HistorySweepOptions;
  readonly #hasher: KvHasher;
  /** The records that this compaction keeps. The list is complete once `isDone` is true. */
  readonly kept = new KeptRecords();
  #keptIndex = 0;
  #isDone = false;

  constructor(options: HistorySweepOptions) {
    this.#options = options;
    this.revision = options.revision;
    this.#hasher = new KvHasher(options.previousRevision, options.revision);
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  /** The checksum, once it is done. */
  get hash(): KvHash {
    return this.#hasher.result;
  }

  /** Handles at most this many kept records and revisions; returns how many it handled. */
  step(maxSteps: number): number {
    let steps = 0;
    for (; steps < maxSteps && !this.#isDone; steps++) {
      if (this.#keptIndex < this.#options.kept.length) this.#sweepKept();
      else this.#sweepRevision();
    }
    return steps;
  }

  #sweepKept(): void {
    const stored = this.#options.kept.at(this.#keptIndex);
    this.#keptIndex += 1;
    this.#sweepRecord(stored.record, stored.subRevision);
  }

  #sweepRevision(): void {
    const { log, previousRevision } = this.#options;
    const { first } = log;
    if (first > this.revision) {
      this.#isDone = true;
      return;
    }
    // The previous compact revision is still in the log for watchers, but its records were already
    // handled through `kept`.
    if (first > previousRevision) {
      for (const [subRevision, record] of log.at(first).entries()) {
        this.#sweepRecord(record, subRevision);
      }
    }
    if (first < this.revision) {
      log.dropFirst();
    } else {
      log.dropSuperseded(first);
      this.#isDone = true;
    }
  }

  #sweepRecord(record: KeyValue, subRevision: number): void {
    const { index } = this.#options;
    index.compact(record.key, this.revision);
    const isKept = index.oldest(record.key) === record;
    this.#hasher.write({ record, subRevision }, () => isKept);
    if (isKept) this.kept.push(record, subRevision);
  }
}
