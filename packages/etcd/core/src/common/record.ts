import { type ByteString, noLease } from "./requests.ts";
import type { KeyValue } from "./responses.ts";

/** Whether a record marks the deletion of its key. */
export function isTombstone(record: KeyValue): boolean {
  return record.version === 0;
}

/** Whether a record is the first since its key was created. */
export function isCreation(record: KeyValue): boolean {
  return record.version === 1;
}

/** The record of a deletion, as stored and as sent to watchers: only the key and the revision. */
export function createTombstone(key: ByteString, revision: number): KeyValue {
  return {
    key,
    value: "",
    createRevision: 0,
    modRevision: revision,
    version: 0,
    lease: noLease,
  };
}

/** The size of a record's key and value. */
export function recordBytes(record: KeyValue): number {
  return record.key.length + record.value.length;
}
