import { createHash } from "node:crypto";
import { planDatabase, readDatabase } from "@leaderlab/bbolt";
import type { EtcdState } from "@leaderlab/etcd-core";
import { decodeBuckets, type RestoredState } from "./decode-buckets.ts";
import { encodeBuckets, type SnapshotPosition } from "./encode-buckets.ts";

/** The checksum at the end of a file of `etcdctl snapshot save`. */
const checksumBytes = 32;
/** The size of a database is a multiple of this. */
const pageUnitBytes = 512;

/** A snapshot that can be sent. */
export interface SnapshotSource {
  /** Without the checksum. */
  readonly bytes: number;
  /** The database in pieces; can be read once. */
  pages(): Iterable<Uint8Array>;
  /** The checksum over the pieces read so far. */
  checksum(): Buffer;
}

/** A state as etcd's file. Only the layout is computed immediately. */
export function encodeSnapshot(state: EtcdState, log: SnapshotPosition): SnapshotSource {
  const plan = planDatabase(encodeBuckets(state, log));
  const hash = createHash("sha256");
  return {
    bytes: plan.bytes,
    *pages() {
      for (const page of plan.pages()) {
        hash.update(page);
        yield page;
      }
    },
    checksum: () => hash.copy().digest(),
  };
}

/**
 * Reads a file written by this module or `etcdctl snapshot save`. Throws an Error that says what is wrong: a missing or
 * wrong checksum, not a database, or not etcd's.
 */
export function readSnapshot(file: Buffer): RestoredState {
  if (file.length % pageUnitBytes !== checksumBytes) {
    throw new Error(`it has no checksum at its end, or is cut off (${file.length} bytes)`);
  }
  const database = file.subarray(0, file.length - checksumBytes);
  const checksum = file.subarray(file.length - checksumBytes);
  if (!createHash("sha256").update(database).digest().equals(checksum)) {
    throw new Error("its checksum does not match its content");
  }
  return decodeBuckets(readDatabase(database));
}
