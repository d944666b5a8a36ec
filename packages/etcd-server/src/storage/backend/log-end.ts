import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { readDatabaseFile } from "@leaderlab/files";
import { bytesIn, decodeFields, numberIn } from "./proto-fields.ts";

/** The type of a record that contains an entry of the log; others contain the state of the election, checksums … */
const entryRecord = 2n;
const frameHeaderBytes = 8;

/**
 * The index of the last entry in the log of a real etcd; 0 for a folder without one. `folder` is its `member/wal`.
 *
 * Each file is called after its number and the index of its first entry, and consists of frames: eight bytes with the
 * length of a record and of the padding after it, then the record. The rest of the last file is zeros.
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
  for (const record of recordsIn(readDatabaseFile(join(folder, last)))) {
    const fields = decodeFields(record);
    if (numberIn(fields, 1) === entryRecord) index = numberIn(decodeFields(bytesIn(fields, 3)), 3);
  }
  return index;
}

/** The records of a file, up to its end or to one that was written only in part. */
function* recordsIn(file: Buffer): Iterable<Uint8Array> {
  for (let place = 0; place + frameHeaderBytes <= file.length; ) {
    const bytes = file.readUIntLE(place, 6);
    const start = place + frameHeaderBytes;
    if (bytes === 0 || start + bytes > file.length) return;
    yield file.subarray(start, start + bytes);
    // The highest bit says that there is padding, the lowest three of its byte how much.
    const mark = file.readUInt8(place + 7);
    place = start + bytes + (mark & 0x80 ? mark & 7 : 0);
  }
}
