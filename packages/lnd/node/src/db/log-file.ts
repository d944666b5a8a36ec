import { goFileError } from "@leaderlab/golang";
import { boltTexts } from "../errors/bolt-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import { isLegacyJson, readLegacyJson } from "./legacy-json-format.ts";
import {
  CorruptLogError,
  type LogEnd,
  readLog,
  type Writes,
  writeHeader,
  writeLength,
  writeTransaction,
} from "./log-format.ts";
import { SortedEntries } from "./sorted-entries.ts";
import type { StoreDisk, StoreFile } from "./store-disk.ts";

/** A log is compacted once it exceeds twice its compacted size by this many bytes. */
const minWasteBytes = 64 * 1024;
/** The number of entries per line in a compacted log. */
const entriesPerLine = 1000;

interface OpenFile {
  readonly file: StoreFile;
  readonly end: LogEnd;
  /** The length at which the log is compacted. */
  readonly compactAtLength: number;
}

interface LogSettings {
  readonly disk: StoreDisk;
  readonly path: string;
  readonly onNotice: (text: string) => void;
  readonly defersSync: boolean;
}

/** An open log and its content. */
export interface OpenedLog {
  readonly log: LogFile;
  readonly entries: SortedEntries;
}

/**
 * Opens or creates a log, and converts it if it has an older format. Rejects with a `DatabaseError`
 * for a corrupt file, which is left unchanged. `onNotice` receives a warning for the user if the
 * file may be missing transactions, or cannot be compacted. With `defersSync`, appends are not synced until `sync` is called.
 */
export async function openLogFile(
  disk: StoreDisk,
  path: string,
  onNotice: (text: string) => void = () => {},
  defersSync = false,
): Promise<OpenedLog> {
  const settings = { disk, path, onNotice, defersSync };
  try {
    // Remove any partial file that a crash left behind during compaction.
    await disk.remove(temporaryPath(path));
    const bytes = await disk.read(path);
    if (bytes !== undefined && !isLegacyJson(bytes)) return await openLog(settings, bytes);
    const entries = SortedEntries.from(bytes === undefined ? new Map() : readLegacyJson(bytes));
    const file = await writeCompacted(disk, path, entries);
    return { log: new LogFile(settings, file), entries };
  } catch (error) {
    const text =
      error instanceof CorruptLogError
        ? boltTexts.damaged(path, error.offset, error.message)
        : goFileError("open", path, error);
    throw new DatabaseError(text, { cause: error });
  }
}

/**
 * An append-only transaction log in the format that `log-format.ts` describes. Each transaction is
 * synced before it is acknowledged, unless syncs are deferred. Compaction replaces the file only once
 * the new file is complete and synced. Calls must not overlap.
 */
export class LogFile {
  readonly #disk: StoreDisk;
  readonly #path: string;
  readonly #defersSync: boolean;
  readonly #onNotice: (text: string) => void;
  /**
   * The error after which no append can follow: a deferred sync failed, so the kernel may have dropped
   * data, or the file could not be reopened.
   */
  #fatalError: unknown;
  #file: StoreFile;
  #end: LogEnd;
  #compactAtLength: number;
  /**
   * Whether the directory entry has been synced. Until then, a crash could undo the last rename.
   */
  #isDirectorySynced = false;
  /** Whether a failed write may have left bytes after the end of the log. */
  #hasPartialWrite = false;

  constructor({ disk, path, onNotice, defersSync }: LogSettings, file: OpenFile) {
    this.#onNotice = onNotice;
    this.#defersSync = defersSync;
    this.#disk = disk;
    this.#path = path;
    this.#file = file.file;
    this.#end = file.end;
    this.#compactAtLength = file.compactAtLength;
  }

  /** Appends a transaction and syncs it. Rejects with a `DatabaseError` if that fails. */
  async append(writes: Writes): Promise<void> {
    const { bytes, end } = writeTransaction(writes, this.#end);
    try {
      if (this.#fatalError !== undefined) throw this.#fatalError;
      await this.#discardPartialWrite();
      this.#hasPartialWrite = true;
      await this.#file.write(bytes, this.#end.length);
      if (!this.#defersSync) await this.#file.sync();
      if (!this.#isDirectorySynced) await this.#disk.syncDirectory(this.#path);
    } catch (error) {
      await this.#discardPartialWrite().catch(() => {});
      throw new DatabaseError(goFileError("write", this.#path, error), { cause: error });
    }
    this.#isDirectorySynced = true;
    this.#hasPartialWrite = false;
    this.#end = end;
  }

  /**
   * Runs after each transaction. Records the log's length in its header, so that truncation can be
   * detected later. Compacts the log once most of it is obsolete, which keeps the amortized cost of
   * a transaction constant. If compaction fails, the old log stays in use.
   */
  async afterCommit(entries: SortedEntries): Promise<void> {
    if (!this.#defersSync) await this.#storeLength().catch(() => {});
    if (this.#end.length < this.#compactAtLength) return;
    this.#compactAtLength = compactAtLength(estimateLength(entries));
    if (this.#end.length < this.#compactAtLength) return;
    let isClosed = false;
    try {
      // Windows cannot replace a file that is open.
      const next = await writeCompacted(this.#disk, this.#path, entries, () => {
        isClosed = true;
        return this.#file.close();
      });
      this.#file = next.file;
      this.#end = next.end;
      this.#compactAtLength = next.compactAtLength;
      this.#isDirectorySynced = false;
      this.#hasPartialWrite = false;
    } catch (error) {
      this.#compactAtLength = compactAtLength(this.#end.length);
      if (isClosed) await this.#reopen();
      if (this.#fatalError !== undefined) return;
      this.#onNotice(boltTexts.notCompacted(goFileError("write", this.#path, error)));
    }
  }

  async #reopen(): Promise<void> {
    try {
      this.#file = await this.#disk.open(this.#path);
    } catch (error) {
      this.#fatalError = error;
    }
  }

  /** Makes deferred appends durable. Never rejects: a failure makes the next append fail. */
  async sync(): Promise<void> {
    try {
      await this.#file.sync();
      await this.#storeLength().catch(() => {});
    } catch (error) {
      this.#fatalError ??= error;
    }
  }

  async close(): Promise<void> {
    if (this.#defersSync) await this.sync();
    // Make the length in the header durable too.
    await this.#file.sync().catch(() => {});
    await this.#file.close();
  }

  async #storeLength(): Promise<void> {
    const { bytes, offset } = writeLength(this.#end.length);
    await this.#file.write(bytes, offset);
  }

  async #discardPartialWrite(): Promise<void> {
    if (!this.#hasPartialWrite) return;
    await this.#file.truncate(this.#end.length);
    await this.#file.sync();
    this.#hasPartialWrite = false;
  }
}

async function openLog(settings: LogSettings, bytes: Buffer): Promise<OpenedLog> {
  const { disk, path, onNotice, defersSync } = settings;
  const values = new Map<string, Buffer>();
  const apply = (writes: Writes) => {
    for (const [name, value] of writes) {
      if (value === undefined) values.delete(name);
      else values.set(name, value);
    }
  };
  const end = readLog(bytes, apply, defersSync);
  const entries = SortedEntries.from(values);
  if (end.isLegacy) {
    if (end.length < bytes.length) {
      onNotice(boltTexts.unfinished(path, end.length, await saveBackup(disk, path, bytes)));
    }
    const converted = await writeCompacted(disk, path, entries);
    return { log: new LogFile(settings, converted), entries };
  }
  const file = await disk.open(path);
  try {
    if (end.length < bytes.length) await file.truncate(end.length);
  } catch (error) {
    await file.close();
    throw error;
  }
  const openFile = { file, end, compactAtLength: compactAtLength(estimateLength(entries)) };
  return { log: new LogFile(settings, openFile), entries };
}

/** Saves a copy of a file that may have been truncated, and returns the copy's path. */
async function saveBackup(disk: StoreDisk, path: string, bytes: Buffer): Promise<string> {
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

/** Atomically replaces the file with a compacted log of these entries. */
async function writeCompacted(
  disk: StoreDisk,
  path: string,
  entries: SortedEntries,
  beforeRename?: () => Promise<void>,
): Promise<OpenFile> {
  const temporary = temporaryPath(path);
  const file = await disk.create(temporary);
  try {
    const header = writeHeader();
    await file.write(header.bytes, 0);
    let { end } = header;
    for (const writes of splitIntoLines(entries)) {
      const line = writeTransaction(writes, end);
      await file.write(line.bytes, end.length);
      end = line.end;
    }
    const length = writeLength(end.length);
    await file.write(length.bytes, length.offset);
    await file.sync();
    await beforeRename?.();
    await disk.rename(temporary, path);
    return { file, end, compactAtLength: compactAtLength(end.length) };
  } catch (error) {
    await file.close().catch(() => {});
    await disk.remove(temporary).catch(() => {});
    throw error;
  }
}

function* splitIntoLines(entries: SortedEntries): Iterable<Writes> {
  let line = new Map<string, Buffer>();
  for (const { key, value } of entries) {
    line.set(key.toString("latin1"), value);
    if (line.size < entriesPerLine) continue;
    yield line;
    line = new Map();
  }
  if (line.size > 0) yield line;
}

/** Estimates the length of a compacted log of these entries. */
function estimateLength(entries: SortedEntries): number {
  let bytes = 0;
  for (const { key, value } of entries) bytes += ((key.length + value.length) * 4) / 3 + 10;
  return bytes;
}

const compactAtLength = (length: number) => 2 * length + minWasteBytes;

const temporaryPath = (path: string) => `${path}.new`;
