import { createHash } from "node:crypto";

/** The writes of one transaction: values by key (one character per byte), undefined for deletions. */
export type Writes = ReadonlyMap<string, Buffer | undefined>;

/** The end of a log: its length, and the input for the checksum of its next line. */
export interface LogEnd {
  readonly length: number;
  readonly checksum: string;
}

/** A log that was modified outside of leaderlab. The message says what is wrong at `offset`, in bytes. */
export class LogDamage extends Error {
  override readonly name = "LogDamage";
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

const header = '{"format":"leaderlab key-value log 3"}';
/** The header of files without a length line. */
const formerHeader = '{"format":"leaderlab key-value log 2"}';
const brokenLine = "the line there is not as it was written";
const foreignStart = "it does not begin as a database of leaderlab";
const checksumDigits = 16;
const newline = 0x0a;

/** The two lines that every log begins with. The second one says how long the log certainly is; see `writeLength`. */
export function writeHeader(length = 0): { readonly bytes: Buffer; readonly end: LogEnd } {
  const first = writeLine(header, { length: 0, checksum: "" });
  const second = writeLength(length);
  const bytes = Buffer.concat([first.bytes, second.bytes]);
  return { bytes, end: { length: bytes.length, checksum: first.end.checksum } };
}

/**
 * The second line, to be written over the old one when everything up to this length is on the disk. A file that is
 * shorter was cut off. All lengths take the same number of bytes.
 */
export function writeLength(length: number): { readonly bytes: Buffer; readonly offset: number } {
  const { bytes, end } = writeLine(header, { length: 0, checksum: "" });
  const text = JSON.stringify({ length: String(length).padStart(lengthDigits, "0") });
  return { bytes: writeLine(text, end).bytes, offset: bytes.length };
}

const lengthDigits = 16;

/**
 * A transaction as the next line of a log. A line is a checksum, a colon and JSON: a pair of base64 for each value that
 * is put, a key alone for each that is deleted. For example
 *
 *     5b0c…:{"format":"leaderlab key-value log 3"}
 *     77d2…:{"length":"0000000000000164"}
 *     e1f7…:[["YQ==","MQ=="],["Yg==","Mg=="]]     a = 1, b = 2
 *     09ad…:[["YQ=="]]                            a is deleted
 *
 * The checksum covers the one before it (for the first transaction, the first line's), so a line that is missing, doubled or left over from another time shows.
 */
export function writeTransaction(writes: Writes, end: LogEnd) {
  const pairs = Array.from(writes, ([name, value]) => {
    const key = Buffer.from(name, "latin1").toString("base64");
    return value === undefined ? [key] : [key, value.toString("base64")];
  });
  return writeLine(JSON.stringify(pairs), end);
}

/** What a log was like when it was read. */
export interface ReadLogEnd extends LogEnd {
  /** Whether it has no length line, so that nothing tells an interrupted write from a file that was cut off. */
  readonly isFormer: boolean;
}

/**
 * Reads a log and passes on its transactions in order. An incomplete last line, which a crash leaves and which was
 * never acknowledged, is ignored: the log ends before it. Throws LogDamage for any other difference from what was
 * written, and when the file is shorter than it once was.
 */
export function readLog(file: Buffer, onTransaction: (writes: Writes) => void): ReadLogEnd {
  const start = readStart(file);
  let end: LogEnd = start;
  while (end.length < file.length) {
    const rest = file.subarray(end.length);
    const text = readLine(rest, end.checksum);
    if (text === undefined) {
      if (file.length < start.knownLength) break;
      if (end.length >= start.knownLength && isUnfinished(rest, end.checksum)) break;
      throw new LogDamage(end.length, brokenLine);
    }
    onTransaction(readTransaction(text));
    end = endAfter(text, end);
  }
  if (file.length < start.knownLength) {
    const reason = `the file was cut off, and has ${file.length} of at least ${start.knownLength} bytes`;
    throw new LogDamage(Math.min(end.length, file.length), reason);
  }
  return { ...end, isFormer: start.isFormer };
}

/** The end of the first lines, and how long the log is at least. */
function readStart(file: Buffer): ReadLogEnd & { readonly knownLength: number } {
  const text = readLine(file, "");
  if (text === undefined) throw new LogDamage(0, foreignStart);
  const first = endAfter(text, { length: 0, checksum: "" });
  if (text === formerHeader) return { ...first, isFormer: true, knownLength: first.length };
  if (text !== header) throw new LogDamage(0, `its format is ${text}, not ${header}`);
  const { length } = writeHeader().end;
  const second = readLine(file.subarray(first.length, length), first.checksum);
  // A crash may have interrupted it: then the length is unknown, and only that.
  const knownLength = second === undefined ? length : Number(JSON.parse(second).length);
  return { length, checksum: first.checksum, isFormer: false, knownLength };
}

function endAfter(text: string, { length, checksum }: LogEnd): LogEnd {
  return {
    length: length + checksumDigits + 1 + text.length + 1,
    checksum: checksumOf(text, checksum),
  };
}

function writeLine(text: string, end: LogEnd) {
  const next = endAfter(text, end);
  return { bytes: Buffer.from(`${next.checksum}:${text}\n`, "latin1"), end: next };
}

/** The text of the first line; undefined when it is incomplete. */
function readLine(bytes: Buffer, previous: string): string | undefined {
  const length = bytes.indexOf(newline);
  return length < 0 ? undefined : readChecked(bytes.subarray(0, length), previous);
}

function readChecked(line: Buffer, previous: string): string | undefined {
  const text = line.toString("latin1", checksumDigits + 1);
  const isWhole =
    line.toString("latin1", 0, checksumDigits + 1) === `${checksumOf(text, previous)}:`;
  return isWhole ? text : undefined;
}

/**
 * Whether the rest of a log looks like one write that a crash interrupted: its beginning, or its whole length with
 * zeros for what did not reach the disk. A line that only lost its end was complete before. A flipped bit never creates
 * a zero, because no character here has a single bit.
 */
function isUnfinished(rest: Buffer, previous: string): boolean {
  const lineEnd = rest.indexOf(newline);
  if (lineEnd >= 0 && lineEnd < rest.length - 1) return false;
  if (rest.includes(0)) return true;
  return lineEnd < 0 && readChecked(rest.subarray(0, -1), previous) === undefined;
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

function checksumOf(text: string, previous: string): string {
  const hash = createHash("sha256").update(previous).update(text, "latin1");
  return hash.digest("hex").slice(0, checksumDigits);
}
