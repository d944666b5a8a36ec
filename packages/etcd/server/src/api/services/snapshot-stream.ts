import type * as etcd from "@leaderlab/proto/etcd";
import type { SnapshotSource } from "../../storage/backend/snapshot-file.ts";

/** The number of database bytes per message. Mirrors: snapshotSendBufferSize. */
const messageBytes = 32 * 1024;

/**
 * Yields the messages of a snapshot stream: the database in chunks, each with the remaining size,
 * and then its checksum.
 *
 * Mirrors: Snapshot in etcd server/etcdserver/api/v3rpc/maintenance.go.
 */
export function* snapshotMessages(
  snapshot: SnapshotSource,
  version: string,
): Iterable<etcd.SnapshotResponseInput> {
  let remaining = snapshot.bytes;
  for (const blob of toChunks(snapshot.pages())) {
    remaining -= blob.length;
    yield { remaining_bytes: remaining, blob, version };
  }
  yield { remaining_bytes: 0, blob: snapshot.checksum(), version };
}

function* toChunks(pages: Iterable<Uint8Array>): Iterable<Buffer> {
  let rest = Buffer.alloc(0);
  for (const page of pages) {
    rest = Buffer.concat([rest, page]);
    for (; rest.length >= messageBytes; rest = rest.subarray(messageBytes)) {
      yield rest.subarray(0, messageBytes);
    }
  }
  if (rest.length > 0) yield rest;
}
