import type { ByteString, KeyRange } from "../common/requests.ts";
import type { KeyValue } from "../common/responses.ts";
import type { StoreCounters } from "../common/store-counters.ts";
import type { RangeResult } from "./key-index.ts";

/** Read access: to the store, or to the store as a transaction has changed it so far. */
export interface ReadView {
  /** The newest revision that can be read. */
  readonly revision: number;
  /** Reads below this revision are refused; -1 before the first compaction. */
  readonly compactRevision: number;
  /** The counters of reads and writes. */
  readonly counters: StoreCounters;
  /** A key's current record. */
  get(key: ByteString): KeyValue | undefined;
  /**
   * The records of a range at a revision that is neither compacted nor in the future; a limit of 0 or less means no
   * limit.
   */
  range(range: KeyRange, revision: number, limit?: number): RangeResult;
  /** How many keys a range contains at a revision. */
  count(range: KeyRange, revision: number): number;
}
