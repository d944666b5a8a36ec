import type { StoredRecord } from "../backend/stored-record.ts";
import type { KeyValue } from "../common/responses.ts";
import { ChangeLog } from "./change-log.ts";
import { KeptRecords } from "./kept-records.ts";
import { KeyIndex } from "./key-index.ts";

/** The keys of a store and their history, as plain values. */
export interface History {
  readonly revision: number;
  /** -1 when nothing was compacted. */
  readonly compactRevision: number;
  /** Every stored change, in the order in which they were made. */
  readonly records: readonly StoredRecord[];
}

/**
 * The maximum number of consecutive revisions without records. Each such revision needs an empty
 * log entry.
 */
const maxGap = 1_000_000;

/** A history in the form that the store uses. */
export interface RestoredHistory {
  readonly revision: number;
  readonly compactRevision: number;
  readonly index: KeyIndex;
  readonly log: ChangeLog;
  readonly kept: KeptRecords;
}

/**
 * Builds the key index and the change log from a history. Throws an Error if the history is
 * inconsistent: its records are out of order or beyond its revision, its compact revision is in the
 * future, or it has too large a gap.
 */
export function restoreHistory(history: History): RestoredHistory {
  validateHistory(history);
  const { revision, compactRevision, records } = history;
  const index = new KeyIndex();
  const kept = new KeptRecords();
  const log = new ChangeLog(Math.max(2, compactRevision));
  let changes: KeyValue[] = [];
  let at = log.first;
  const appendUpTo = (next: number) => {
    if (next - at > maxGap)
      throw new Error(`the history has no changes from revision ${at} to ${next}`);
    for (; at < next; at++) {
      log.append(changes);
      changes = [];
    }
  };
  for (const { record, subRevision } of records) {
    index.append(record);
    if (record.modRevision <= compactRevision) kept.push(record, subRevision);
    if (record.modRevision < log.first) continue;
    appendUpTo(record.modRevision);
    changes.push(record);
  }
  appendUpTo(revision + 1);
  return { revision, compactRevision, index, log, kept };
}

function validateHistory({ revision, compactRevision, records }: History): void {
  if (!Number.isSafeInteger(revision) || revision < 1)
    throw new Error(`invalid revision: ${revision}`);
  if (compactRevision > revision) {
    throw new Error(`compacted at ${compactRevision}, but written only up to ${revision}`);
  }
  let last = { revision: 0, sub: -1 };
  for (const { record, subRevision } of records) {
    const { modRevision } = record;
    const isInOrder =
      modRevision > last.revision || (modRevision === last.revision && subRevision > last.sub);
    if (!isInOrder || modRevision > revision) {
      throw new Error(`a change of revision ${modRevision} is out of order`);
    }
    last = { revision: modRevision, sub: subRevision };
  }
}
