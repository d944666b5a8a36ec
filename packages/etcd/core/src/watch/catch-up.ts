import type { ChangeLog } from "../mvcc/change-log.ts";
import { ChangeEvent, type ReadKeyAtRevision } from "./change-event.ts";
import type { Watcher } from "./watcher.ts";

/** The most revisions in one response. Mirrors: watchBatchMaxRevs in etcd. */
const maxBatchRevisions = 1000;

/** The most revisions that are scanned for one response, as a watcher may match only few of them. */
const maxScannedRevisions = 100_000;

/** A batch of historical events for one watcher. */
export interface Batch {
  readonly events: readonly ChangeEvent[];
  /** The revision at which the next batch starts. */
  readonly nextRevision: number;
  /** The number of revisions scanned, as a measure of cost. */
  readonly scannedRevisions: number;
}

/**
 * Returns the next batch of events that a watcher has not received, up to and including `revision`.
 * A batch ends after 1000 matching revisions or 100,000 scanned revisions. A revision is never
 * split.
 *
 * Mirrors: eventBatch in etcd server/storage/mvcc/watcher_group.go. As there, events that the
 * watcher's filters drop still count toward the limit.
 */
export function nextBatch(
  watcher: Watcher,
  log: ChangeLog,
  revision: number,
  readAt: ReadKeyAtRevision,
): Batch {
  const events: ChangeEvent[] = [];
  const begin = watcher.nextRevision;
  const end = Math.min(revision + 1, begin + maxScannedRevisions);
  let batchRevisions = 0;
  let next = begin;
  for (; next < end && batchRevisions < maxBatchRevisions; next++) {
    const eventsBefore = events.length;
    for (const record of log.at(next)) {
      if (watcher.watches(record.key)) events.push(new ChangeEvent(record, readAt));
    }
    if (events.length > eventsBefore) batchRevisions += 1;
  }
  return { events, nextRevision: next, scannedRevisions: next - begin };
}
