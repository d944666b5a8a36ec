import { partsInTurns } from "@leaderlab/clock";

/** A number as a name of eight (or four) bytes, so that names are sorted numerically. */
export function numberName(value: number, bytes: 4 | 8 = 8): string {
  const name = Buffer.alloc(bytes);
  // A client's largest offset is 2^64 as a number, which does not fit.
  if (bytes === 8) name.writeBigUInt64BE(BigInt(Math.min(value, Number.MAX_SAFE_INTEGER)));
  else name.writeUInt32BE(value);
  return name.toString("latin1");
}

/** Hexadecimal digits as a name of bytes. */
export function hexName(hex: string): string {
  return Buffer.from(hex, "hex").toString("latin1");
}

/** Encodes a record as a value. */
export function writeRecord(record: object): Buffer {
  return Buffer.from(JSON.stringify(record));
}

/** Decodes a record; undefined for an empty value. */
export function readRecord<T>(value: Buffer | undefined): T | undefined {
  return value === undefined ? undefined : (JSON.parse(value.toString()) as T);
}

/** Decodes a page of records, with a turn of the event loop after each part of it; a missing one is left out. */
export async function* readInTurns<T>(page: readonly (Buffer | undefined)[]): AsyncGenerator<T> {
  for await (const part of partsInTurns(page)) {
    for (const value of part) {
      const record = readRecord<T>(value);
      if (record !== undefined) yield record;
    }
  }
}
