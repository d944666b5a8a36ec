import { partsInTurns } from "@leaderlab/clock";
import { DatabaseError } from "./key-value-store.ts";

/** Encodes a number as a big-endian key of 8 or 4 bytes, so that keys sort numerically. */
export function numberKey(value: number, bytes: 4 | 8 = 8): string {
  const name = Buffer.alloc(bytes);
  // A client's largest offset rounds up to 2^64 as a double, which would not fit.
  if (bytes === 8) name.writeBigUInt64BE(BigInt(Math.min(value, Number.MAX_SAFE_INTEGER)));
  else name.writeUInt32BE(value);
  return name.toString("latin1");
}

/** Encodes a hex string as a binary key. */
export function hexKey(hex: string): string {
  return Buffer.from(hex, "hex").toString("latin1");
}

/** Serializes a record as JSON. */
export function writeRecord(record: object): Buffer {
  return Buffer.from(JSON.stringify(record));
}

/**
 * Parses a JSON record, or returns undefined for a missing value. Other clients can write to the
 * database, so this throws a `DatabaseError` unless the value is an object with `requiredField`.
 */
export function readRecord<T>(value: Buffer | undefined, requiredField: keyof T): T | undefined {
  if (value === undefined) return undefined;
  try {
    const record = JSON.parse(value.toString());
    if (requiredField in record) return record;
  } catch {
    // Reported below, without quoting the value, which may be a secret.
  }
  throw new DatabaseError(
    `corrupt record in the database: expected a JSON object with "${String(requiredField)}". ` +
      "Restore the database, and check that no other program writes to its keys",
  );
}

/** Parses a page of records and skips missing values. Yields to the event loop between batches. */
export async function* readRecordsAsync<T>(
  page: readonly (Buffer | undefined)[],
  requiredField: keyof T,
): AsyncGenerator<T> {
  for await (const batch of partsInTurns(page)) {
    for (const value of batch) {
      const record = readRecord<T>(value, requiredField);
      if (record !== undefined) yield record;
    }
  }
}
