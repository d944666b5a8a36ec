import { goFileError } from "@leaderlab/golang";
import { boltTexts } from "../errors/bolt-texts.ts";
import { isFirstFormat, readFirstFormat } from "./first-format.ts";
import { DatabaseError } from "./key-value-store.ts";
import {
  LogDamage,
  type LogEnd,
  readLog,
  type Writes,
  writeHeader,
  writeLength,
  writeTransaction,
} from "./log-format.ts";
import { SortedEntries } from "./sorted-entries.ts";
import type { StoreDisk, StoreFile } from "./store-disk.ts";

/**
 * A log is rewritten without outdated entries when it is at least twice as long as the new one would be, and longer by
 * this much.
 */
const minWasteBytes = 64 * 1024;
/** The number of entries in one line of a rewritten log. */
const entriesPerLine = 1000;

interface OpenFile {
  readonly file: StoreFile;
  readonly end: LogEnd;
  /** The length at which the log is rewritten. */
  readonly compactAtLength: number;
}

/** An open log and its content. */
export interface OpenedLog {
  readonly log: LogFile;
  readonly entries: SortedEntries;
}

/**
 * Opens a log, or creates it; converts one in an earlier format. Rejects with a DatabaseError for a damaged file, which
 * stays unchanged. `onNotice` is called with a line for the user when the file may lack something.
 */
export async function openLogFile(
  disk: StoreDisk,
  path: string,
  onNotice: (text: string) => void = () => {},
): Promise<OpenedLog> {
  try {
    // A crash left an incomplete rewritten log.
    await disk.remove(newName(path));
    const bytes = await disk.read(path);
    if (bytes !== undefined && !isFirstFormat(bytes))
      return await openLog(disk, path, bytes, onNotice);
    const entries = SortedEntries.from(bytes === undefined ? new Map() : readFirstFormat(bytes));
    return { log: new LogFile(disk, path, await writeWhole(disk, path, entries)), entries };
  } catch (error) {
    const text =
      error instanceof LogDamage
        ? boltTexts.damaged(path, error.offset, error.message)
        : goFileError("open", path, error);
    throw new DatabaseError(text, { cause: error });
  }
}

/**
 * The file behind a store: transactions one after the other, each synced before it counts; see log-format. A log is
 * only ever replaced by a complete and synced one. One call at a time.
 */
export class LogFile {
  readonly #disk: StoreDisk;
  readonly #path: string;
  #file: StoreFile;
  #end: LogEnd;
  #compactAtLength: number;
  /** Whether the file's name is certainly on the disk too: a rename may have been the last thing before a crash. */
  #isNameSynced = false;
  /** Whether a failed write may have left something after the end. */
  #hasRemains = false;

  constructor(disk: StoreDisk, path: string, file: OpenFile) {
    this.#disk = disk;
    this.#path = path;
    this.#file = file.file;
    this.#end = file.end;
    this.#compactAtLength = file.compactAtLength;
  }

  /** Resolves when the transaction is on the disk. Rejects with a DatabaseError when it is not. */
  async append(writes: Writes): Promise<void> {
    const { bytes, end } = writeTransaction(writes, this.#end);
    try {
      await this.#removeRemains();
      this.#hasRemains = true;
      await this.#file.write(bytes, this.#end.length);
      await this.#file.sync();
      if (!this.#isNameSynced) await this.#disk.syncName(this.#path);
    } catch (error) {
      await this.#removeRemains().catch(() => {});
      throw new DatabaseError(goFileError("write", this.#path, error), { cause: error });
    }
    this.#isNameSynced = true;
    this.#hasRemains = false;
    this.#end = end;
  }

  /**
   * After each transaction: stores how long the log is now, which shows later whether it was cut off. Rewrites the log
   * when most of it is outdated, so that its size stays proportional to its entries and the average cost of a
   * transaction stays constant. Without room for that, the log is used unchanged.
   */
  async tidyUp(entries: SortedEntries): Promise<void> {
    await this.#storeLength().catch(() => {});
    if (this.#end.length < this.#compactAtLength) return;
    this.#compactAtLength = compactAtLength(lengthOf(entries));
    if (this.#end.length < this.#compactAtLength) return;
    try {
      const next = await writeWhole(this.#disk, this.#path, entries);
      const previous = this.#file;
      this.#file = next.file;
      this.#end = next.end;
      this.#compactAtLength = next.compactAtLength;
      this.#isNameSynced = false;
      this.#hasRemains = false;
      await previous.close();
    } catch {
      this.#compactAtLength = compactAtLength(this.#end.length);
    }
  }

  async close(): Promise<void> {
    // So that the length is on the disk too.
    await this.#file.sync().catch(() => {});
    await this.#file.close();
  }

  async #storeLength(): Promise<void> {
    const { bytes, offset } = writeLength(this.#end.length);
    await this.#file.write(bytes, offset);
  }

  async #removeRemains(): Promise<void> {
    if (!this.#hasRemains) return;
    await this.#file.truncate(this.#end.length);
    await this.#file.sync();
    this.#hasRemains = false;
  }
}

async function openLog(
  disk: StoreDisk,
  path: string,
  bytes: Buffer,
  onNotice: (text: string) => void,
): Promise<OpenedLog> {
  const found = new Map<string, Buffer>();
  const end = readLog(bytes, (writes) => {
    for (const [name, value] of writes) {
      if (value === undefined) found.delete(name);
      else found.set(name, value);
    }
  });
  const entries = SortedEntries.from(found);
  if (end.isFormer) {
    if (end.length < bytes.length) {
      onNotice(boltTexts.unfinished(path, end.length, await keepCopy(disk, path, bytes)));
    }
    return { log: new LogFile(disk, path, await writeWhole(disk, path, entries)), entries };
  }
  const file = await disk.open(path);
  try {
    if (end.length < bytes.length) await file.truncate(end.length);
  } catch (error) {
    await file.close();
    throw error;
  }
  const opened = { file, end, compactAtLength: compactAtLength(lengthOf(entries)) };
  return { log: new LogFile(disk, path, opened), entries };
}

/** Keeps a file that may have been cut off, and returns the copy's path. */
async function keepCopy(disk: StoreDisk, path: string, bytes: Buffer): Promise<string> {
  const copy = `${path}.unfinished`;
  const file = await disk.create(copy);
  try {
    await file.write(bytes, 0);
    await file.sync();
  } finally {
    await file.close();
  }
  return copy;
}

/** Replaces the file by a log of these entries, once that is complete and synced. */
async function writeWhole(
  disk: StoreDisk,
  path: string,
  entries: SortedEntries,
): Promise<OpenFile> {
  const temporary = newName(path);
  const file = await disk.create(temporary);
  try {
    const header = writeHeader();
    await file.write(header.bytes, 0);
    let { end } = header;
    for (const writes of inLines(entries)) {
      const line = writeTransaction(writes, end);
      await file.write(line.bytes, end.length);
      end = line.end;
    }
    const length = writeLength(end.length);
    await file.write(length.bytes, length.offset);
    await file.sync();
    await disk.rename(temporary, path);
    return { file, end, compactAtLength: compactAtLength(end.length) };
  } catch (error) {
    await file.close().catch(() => {});
    await disk.remove(temporary).catch(() => {});
    throw error;
  }
}

function* inLines(entries: SortedEntries): Iterable<Writes> {
  let line = new Map<string, Buffer>();
  for (const { key, value } of entries) {
    line.set(key.toString("latin1"), value);
    if (line.size < entriesPerLine) continue;
    yield line;
    line = new Map();
  }
  if (line.size > 0) yield line;
}

/** The approximate length of a log that contains each of these entries once. */
function lengthOf(entries: SortedEntries): number {
  let bytes = 0;
  for (const { key, value } of entries) bytes += ((key.length + value.length) * 4) / 3 + 10;
  return bytes;
}

const compactAtLength = (length: number) => 2 * length + minWasteBytes;

const newName = (path: string) => `${path}.new`;
