import type { Clock, Timer } from "@leaderlab/clock";
import { type LockOptions, lockForOwner, realPathForWriting } from "@leaderlab/files";
import { goFileError } from "@leaderlab/golang";
import pLimit from "p-limit";
import { boltTexts } from "../errors/bolt-texts.ts";
import {
  DatabaseError,
  type KeyValueStore,
  type KeyValueTx,
  type KeyValueView,
} from "./key-value-store.ts";
import { type LogFile, type OpenedLog, openLogFile } from "./log-file.ts";
import type { SortedEntries } from "./sorted-entries.ts";
import { inlineDisk, realDisk, type StoreDisk } from "./store-disk.ts";

/** Options of a file store. */
export interface FileStoreOptions extends LockOptions {
  /** The file system to use. Default: the real one. */
  readonly disk?: StoreDisk;
  /** Called with a warning for the user if the file may be missing transactions, or cannot be compacted. */
  readonly onNotice?: ((text: string) => void) | undefined;
  /**
   * Syncs up to `delayMs` after a transaction instead of before it resolves. Transactions still
   * survive the end of the process, but a power failure can lose the latest ones.
   */
  readonly deferredSync?: { readonly clock: Pick<Clock, "setTimer">; readonly delayMs: number };
}

/**
 * Opens the local store that stands in for lnd's bolt database. All data is held in memory, and
 * each transaction is appended to a log file. A transaction is durable once it resolves, and has no
 * effect if the write fails.
 *
 * Rejects with a `DatabaseError` if another process holds the lock for longer than the timeout, or
 * if the file is corrupt. A corrupt file is left unchanged.
 */
export async function openFileStore(
  path: string,
  options: FileStoreOptions,
): Promise<KeyValueStore> {
  const { signal, deferredSync, disk = deferredSync ? inlineDisk : realDisk } = options;
  let release = () => {};
  try {
    const file = realPathForWriting(path);
    const lock = await lockForOwner(file, options);
    if (lock === undefined) throw new DatabaseError(boltTexts.timeout);
    release = lock.release;
    const defersSync = deferredSync !== undefined;
    const { log, entries } = await openLogFile(disk, file, options.onNotice, defersSync);
    return new FileStore({ log, entries }, release, deferredSync);
  } catch (error) {
    release();
    signal?.throwIfAborted();
    if (error instanceof DatabaseError) throw error;
    throw new DatabaseError(goFileError("open", path, error), { cause: error });
  }
}

class FileStore implements KeyValueStore {
  readonly #log: LogFile;
  readonly #release: () => void;
  readonly #deferredSync: FileStoreOptions["deferredSync"];
  #syncTimer: Timer | undefined;
  #entries: SortedEntries;
  /** Lets one operation at a time use the file. */
  readonly #queue = pLimit(1);
  #closed: Promise<void> | undefined;

  constructor(
    { log, entries }: OpenedLog,
    release: () => void,
    deferredSync: FileStoreOptions["deferredSync"],
  ) {
    this.#deferredSync = deferredSync;
    this.#log = log;
    this.#entries = entries;
    this.#release = release;
  }

  async update<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T> {
    this.#checkOpen();
    const committed = this.#queue(() => this.#commit(work));
    // The caller does not wait for the log's upkeep, but the next transaction does.
    void this.#queue(() =>
      committed.then(
        () => this.#log.afterCommit(this.#entries),
        () => {},
      ),
    );
    return committed;
  }

  async view<T>(work: (view: KeyValueView) => Promise<T>): Promise<T> {
    this.#checkOpen();
    return work(this.#entries);
  }

  close(): Promise<void> {
    this.#syncTimer?.cancel();
    this.#closed ??= this.#queue(() => this.#log.close()).finally(this.#release);
    return this.#closed;
  }

  async #commit<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T> {
    const writes = new Map<string, Buffer | undefined>();
    const result = await work({
      get: async (key) => {
        const name = key.toString("latin1");
        return writes.has(name) ? writes.get(name) : this.#entries.get(key);
      },
      put: (key, value) => writes.set(key.toString("latin1"), value),
      delete: (key) => writes.set(key.toString("latin1"), undefined),
    });
    if (writes.size === 0) return result;
    await this.#log.append(writes);
    this.#entries = this.#entries.with(writes);
    this.#scheduleSync();
    return result;
  }

  #scheduleSync(): void {
    if (this.#deferredSync === undefined || this.#closed !== undefined) return;
    const { clock, delayMs } = this.#deferredSync;
    this.#syncTimer ??= clock.setTimer(delayMs, () => {
      this.#syncTimer = undefined;
      void this.#queue(() => this.#log.sync());
    });
  }

  #checkOpen(): void {
    if (this.#closed !== undefined) throw new DatabaseError(boltTexts.notOpen);
  }
}
