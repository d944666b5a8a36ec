import type { Clock } from "@leaderlab/clock";
import type { Ledger, SavedRecord } from "@leaderlab/ledger";
import { createLightningNetwork, type LightningNetwork } from "@leaderlab/lnd-lightning";
import {
  Deferred,
  type KeyValueStore,
  type KeyValueTx,
  openFileStore,
  prefixStore,
} from "@leaderlab/lnd-node";

/** Options of `LabStore.open`. */
export interface LabStoreOptions {
  /** The lab's clock, which timestamps blocks. */
  readonly clock: Pick<Clock, "unixNow">;
  /** A clock that is never paused, for background syncs. */
  readonly realClock: Clock;
  /** Runs before each write. If it throws, the store fails as it would on a full disk. */
  readonly beforeWrite?: () => void;
}

const ledgerPrefix = "ledger/";
/** The longest time that a write stays in the operating system's cache. */
const syncDelayMs = 1000;

/**
 * Stores a lab's ledger and the databases of all its nodes in one file.
 *
 * Every transaction of a node also carries the ledger's unsaved changes. Whenever the process dies,
 * the file therefore holds a state that the whole lab really was in, and no node comes back with
 * a channel state that is older or newer than its peer's.
 *
 * A failed write is final. Memory is then ahead of the file, so all later writes and all replies
 * that wait for `save` fail too.
 */
export class LabStore {
  /** The network to give to every node. Its nodes reply only after their changes are saved. */
  readonly lightning: LightningNetwork & { readonly ledger: Ledger };
  readonly #file: KeyValueStore;
  readonly #beforeWrite: () => void;
  /** The ledger's changes that no transaction has picked up yet. */
  readonly #unsaved = new Map<string, string | undefined>();
  /** The number of transactions that have picked up changes and are still being written. */
  #pendingWrites = 0;
  readonly #restored = new Deferred<void>();
  readonly #failed = new Deferred<Error>();
  #failure: Error | undefined;

  private constructor(file: KeyValueStore, ledger: Ledger, options: LabStoreOptions) {
    this.#file = file;
    this.#beforeWrite = options.beforeWrite ?? (() => {});
    this.lightning = {
      ...createLightningNetwork({ ledger }),
      ledger,
      save: () => this.save(),
      restored: this.#restored.promise,
    };
  }

  /**
   * Opens or creates the file. Rejects with a `DatabaseError` if it is locked or corrupt, and leaves
   * a corrupt file unchanged.
   */
  static async open(path: string, options: LabStoreOptions): Promise<LabStore> {
    const { clock, realClock } = options;
    const { Ledger } = await import("@leaderlab/ledger");
    const deferredSync = { clock: realClock, delayMs: syncDelayMs };
    const file = await openFileStore(path, { clock: realClock, timeoutMs: 1, deferredSync });
    try {
      const ledger = new Ledger(() => clock.unixNow(), await readLedger(file));
      return new LabStore(file, ledger, options);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Resolves with the error when a write fails. The lab must then stop. */
  get failed(): Promise<Error> {
    return this.#failed.promise;
  }

  /** The error of the write that failed, if any. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Lets the nodes resume their payments. Call it once all of them are serving. */
  resumePayments(): void {
    this.#restored.resolve();
  }

  /** Opens a wallet's database. The nodes of a cluster use the same name, and so share it. */
  openDatabase(name: string): KeyValueStore {
    return prefixStore(
      { update: (work) => this.#update(work), view: (work) => this.#file.view(work) },
      `nodes/${name}/`,
    );
  }

  /** Writes the ledger's changes. Returns undefined at once if there is nothing to wait for. */
  save(): Promise<void> | undefined {
    this.#collectChanges();
    const isSaved = this.#unsaved.size === 0 && this.#pendingWrites === 0;
    return isSaved && this.#failure === undefined ? undefined : this.#update(async () => {});
  }

  /** Saves the ledger if possible, syncs the file and releases its lock. */
  async close(): Promise<void> {
    await this.save()?.catch(() => {});
    await this.#file.close();
  }

  #collectChanges(): void {
    for (const [key, text] of this.lightning.ledger.takeChanges()) this.#unsaved.set(key, text);
  }

  async #update<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T> {
    let isWriting = false;
    try {
      return await this.#file.update(async (tx) => {
        if (this.#failure !== undefined) throw this.#failure;
        const result = await work(tx);
        isWriting = true;
        this.#pendingWrites += 1;
        this.#beforeWrite();
        this.#collectChanges();
        for (const [key, text] of this.#unsaved) {
          if (text === undefined) tx.delete(Buffer.from(ledgerPrefix + key));
          else tx.put(Buffer.from(ledgerPrefix + key), Buffer.from(text));
        }
        this.#unsaved.clear();
        return result;
      });
    } catch (error) {
      if (isWriting) {
        this.#failure ??= error as Error;
        this.#failed.resolve(this.#failure);
      }
      throw error;
    } finally {
      if (isWriting) this.#pendingWrites -= 1;
    }
  }
}

async function readLedger(file: KeyValueStore): Promise<readonly SavedRecord[]> {
  // UTF-8 never contains the byte 0xff.
  const range = [Buffer.alloc(0), Buffer.from([0xff]), { limit: Infinity }] as const;
  const entries = await prefixStore(file, ledgerPrefix).view((view) => view.scan(...range));
  return entries.map(({ key, value }) => [String(key), String(value)]);
}
