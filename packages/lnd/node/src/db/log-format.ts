import { createHash } from "node:crypto";

/** A transaction's writes: values by latin1 key, with undefined for a deletion. */
export type Writes = ReadonlyMap<string, Buffer | undefined>;

/** The end of a log: its length, and the checksum that the next line chains from. */
export interface LogEnd {
  readonly length: number;
  readonly checksum: string;
}

/** A corrupt log. The message says what is wrong at byte `offset`. */
export class CorruptLogError extends Error {
  override readonly name = "CorruptLogError";
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

const header = '{"format":"leaderlab key-value log 3"}';
/** The header of format 2, which has no length line. */
const legacyHeader = '{"format":"leaderlab key-value log 2"}';
const checksumMismatch = "the line does not match its checksum";
const notADatabase = "it is not a leaderlab database";
const checksumDigits = 16;
const newline = 0x0a;
const headerLine = writeLine(header, { length: 0, checksum: "" });

/** Returns the two header lines. The second records the log's minimum length; see `writeLength`. */
export function writeHeader(length = 0): { readonly bytes: Buffer; readonly end: LogEnd } {
  const first = headerLine;
  const second = writeLength(length);
  const bytes = Buffer.concat([first.bytes, second.bytes]);
  return { bytes, end: { length: bytes.length, checksum: first.end.checksum } };
}

/**
 * Returns the fixed-width length line and its offset. It is overwritten in place once the log is
 * durable up to `length`, so a shorter file must have been truncated.
 */
export function writeLength(length: number): { readonly bytes: Buffer; readonly offset: number } {
  const { bytes, end } = headerLine;
  const text = JSON.stringify({ length: String(length).padStart(lengthDigits, "0") });
  return { bytes: writeLine(text, end).bytes, offset: bytes.length };
}

const lengthDigits = 16;

/**
 * Encodes a transaction as the next line of a log. A line is a checksum, a colon and a JSON array,
 * with a base64 pair for each put and a lone key for each delete:
 *
 *     5b0c…:{"format":"leaderlab key-value log 3"}
 *     77d2…:{"length":"0000000000000164"}
 *     e1f7…:[["YQ==","MQ=="],["Yg==","Mg=="]]     a = 1, b = 2
 *     09ad…:[["YQ=="]]                            a is deleted
 *
 * Each checksum covers the previous checksum, so missing, duplicated and stale lines are detected.
 * The first transaction chains from the first header line.
 */
export function writeTransaction(writes: Writes, end: LogEnd) {
  const pairs = Array.from(writes, ([name, value]) => {
    const key = Buffer.from(name, "latin1").toString("base64");
    // Base64 needs no escaping, and JSON.stringify would scan all of it.
    return value === undefined ? `["${key}"]` : `["${key}","${value.toString("base64")}"]`;
  });
  return writeLine(`[${pairs.join(",")}]`, end);
}

/** The result of reading a log. */
export interface ReadLogEnd extends LogEnd {
  /** Whether the log has format 2, in which a torn write cannot be told apart from truncation. */
  readonly isLegacy: boolean;
}

/**
 * Reads a log and calls `onTransaction` for each transaction, in order. A torn last line is
 * ignored, because a crash left it and it was never acknowledged. Throws a `CorruptLogError` for
 * any other damage, including truncation.
 *
 * With `hasUnsyncedTail`, a power failure may have left holes in any line beyond the recorded
 * length. The log then ends before the first such line.
 */
export function readLog(
  file: Buffer,
  onTransaction: (writes: Writes) => void,
  hasUnsyncedTail = false,
): ReadLogEnd {
  const start = readHeader(file);
  let end: LogEnd = start;
  while (end.length < file.length) {
    const rest = file.subarray(end.length);
    const text = readLine(rest, end.checksum);
    if (text === undefined) {
      if (file.length < start.minLength) break;
      const isTorn = isTornWrite(rest, end.checksum) || (hasUnsyncedTail && rest.includes(0));
      if (end.length >= start.minLength && isTorn) break;
      throw new CorruptLogError(end.length, checksumMismatch);
    }
    onTransaction(readTransaction(text));
    // The line has been verified, so its checksum need not be computed again.
    const checksum = rest.toString("latin1", 0, checksumDigits);
    end = { length: end.length + checksumDigits + text.length + 2, checksum };
  }
  if (file.length < start.minLength) {
    const reason = `the file was truncated, and has ${file.length} of at least ${start.minLength} bytes`;
    throw new CorruptLogError(Math.min(end.length, file.length), reason);
  }
  return { ...end, isLegacy: start.isLegacy };
}

/** Parses the header lines, and returns where they end and the log's minimum length. */
function readHeader(file: Buffer): ReadLogEnd & { readonly minLength: number } {
  const text = readLine(file, "");
  if (text === undefined) throw new CorruptLogError(0, notADatabase);
  const first = endAfter(text, { length: 0, checksum: "" });
  if (text === legacyHeader) return { ...first, isLegacy: true, minLength: first.length };
  if (text !== header) throw new CorruptLogError(0, `its format is ${text}, not ${header}`);
  const { length } = writeHeader().end;
  const second = readLine(file.subarray(first.length, length), first.checksum);
  // A crash may have torn the length line. In that case the minimum length is unknown.
  const minLength = second === undefined ? length : Number(JSON.parse(second).length);
  return { length, checksum: first.checksum, isLegacy: false, minLength };
}

function endAfter(text: string, { length, checksum }: LogEnd): LogEnd {
  return {
    length: length + checksumDigits + 1 + text.length + 1,
    checksum: computeChecksum(text, checksum),
  };
}

function writeLine(text: string, end: LogEnd) {
  const next = endAfter(text, end);
  return { bytes: Buffer.from(`${next.checksum}:${text}\n`, "latin1"), end: next };
}

/**
 * Returns the payload of the first line, or undefined if it is incomplete or fails its checksum.
 */
function readLine(bytes: Buffer, previousChecksum: string): string | undefined {
  const length = bytes.indexOf(newline);
  return length < 0 ? undefined : verifyLine(bytes.subarray(0, length), previousChecksum);
}

function verifyLine(line: Buffer, previousChecksum: string): string | undefined {
  const text = line.toString("latin1", checksumDigits + 1);
  const isIntact =
    line.toString("latin1", 0, checksumDigits + 1) ===
    `${computeChecksum(text, previousChecksum)}:`;
  return isIntact ? text : undefined;
}

/**
 * Returns whether the tail of a log looks like a torn write: a prefix of a line, or a full line
 * with zeros where blocks did not reach the disk. A line that lacks only its newline does not
 * count. A single flipped bit cannot produce a zero, since every character used has at least two
 * bits set.
 */
function isTornWrite(rest: Buffer, previousChecksum: string): boolean {
  const lineEnd = rest.indexOf(newline);
  if (lineEnd >= 0 && lineEnd < rest.length - 1) return false;
  if (rest.includes(0)) return true;
  return lineEnd < 0 && verifyLine(rest.subarray(0, -1), previousChecksum) === undefined;
}

function readTransaction(text: string): Writes {
  const pairs = JSON.parse(text) as readonly (readonly [string, string?])[];
  return new Map(
    pairs.map(([key, value]) => [
      Buffer.from(key, "base64").toString("latin1"),
      value === undefined ? undefined : Buffer.from(value, "base64"),
    ]),
  );
}

function computeChecksum(text: string, previousChecksum: string): string {
  const hash = createHash("sha256").update(previousChecksum).update(text, "latin1");
  return hash.digest("hex").slice(0, checksumDigits);
}
