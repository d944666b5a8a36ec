import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { readDatabaseFile } from "@leaderlab/files";
import { decodeFields, getBytes, getVarint } from "./proto-fields.ts";

/** The WAL record type of a raft entry. Other types hold the hard state, checksums and metadata. */
const entryRecord = 2n;
const frameHeaderBytes = 8;

/**
 * Returns the index of the last raft entry in a real etcd's write-ahead log, or 0 if it has none.
 * `folder` is its `member/wal` directory.
 *
 * Each segment is named `SEQUENCE-FIRSTINDEX.wal` and consists of frames: an 8-byte header with the
 * lengths of the record and its padding, then the record. The last segment is padded with zeros.
 *
 * Mirrors: the decoder in etcd server/storage/wal/decoder.go.
 */
export async function lastLogIndex(folder: string): Promise<bigint> {
  const names = await readdir(folder).catch(() => []);
  const last = names
    .filter((name) => name.endsWith(".wal"))
    .toSorted()
    .at(-1);
  if (last === undefined) return 0n;
  const firstIndex = BigInt(`0x${last.slice(17, -".wal".length)}`);
  let index = firstIndex === 0n ? 0n : firstIndex - 1n;
  for (const record of readRecords(readDatabaseFile(join(folder, last)))) {
    const fields = decodeFields(record);
    if (getVarint(fields, 1) === entryRecord)
      index = getVarint(decodeFields(getBytes(fields, 3)), 3);
  }
  return index;
}

/** Iterates the records in a segment, stopping at a torn write. */
function* readRecords(file: Buffer): Iterable<Uint8Array> {
  for (let offset = 0; offset + frameHeaderBytes <= file.length;) {
    const bytes = file.readUIntLE(offset, 6);
    const start = offset + frameHeaderBytes;
    if (bytes === 0 || start + bytes > file.length) return;
    yield file.subarray(start, start + bytes);
    // In the header's last byte, the top bit marks padding and the low three bits give its length.
    const paddingByte = file.readUInt8(offset + 7);
    offset = start + bytes + (paddingByte & 0x80 ? paddingByte & 7 : 0);
  }
}
