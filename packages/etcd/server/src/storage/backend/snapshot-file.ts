import { createHash } from "node:crypto";
import { planDatabase, readDatabase } from "@leaderlab/bbolt";
import type { EtcdState } from "@leaderlab/etcd-core";
import { decodeBuckets, type RestoredState } from "./decode-buckets.ts";
import { encodeBuckets, type SnapshotPosition } from "./encode-buckets.ts";

/** The size of the SHA-256 checksum that `etcdctl snapshot save` appends to the database. */
const checksumBytes = 32;
/** The size of a database is a multiple of this. */
const pageUnitBytes = 512;

/** A snapshot that is encoded while it is read. */
export interface SnapshotSource {
  /** The size of the database, excluding the checksum. */
  readonly bytes: number;
  /** Yields the database in chunks. It can be iterated only once. */
  pages(): Iterable<Uint8Array>;
  /** Returns the checksum of the chunks yielded so far. */
  checksum(): Buffer;
}

/** Encodes a state as an etcd snapshot. Only the layout is computed up front. */
export function encodeSnapshot(state: EtcdState, position: SnapshotPosition): SnapshotSource {
  const plan = planDatabase(encodeBuckets(state, position));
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
 * Parses a snapshot written by leaderlab or `etcdctl snapshot save`. Throws if the checksum is
 * missing or wrong, or if the file is not an etcd database.
 */
export function readSnapshot(file: Buffer): RestoredState {
  if (file.length % pageUnitBytes !== checksumBytes) {
    throw new Error(`it has no checksum at its end, or is truncated (${file.length} bytes)`);
  }
  const database = file.subarray(0, file.length - checksumBytes);
  const checksum = file.subarray(file.length - checksumBytes);
  if (!createHash("sha256").update(database).digest().equals(checksum)) {
    throw new Error("its checksum does not match its content");
  }
  return decodeBuckets(readDatabase(database));
}
