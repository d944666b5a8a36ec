import type { Clock } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import { createLightningNetwork, type LightningNetwork } from "@leaderlab/lnd-lightning";
import {
  Deferred,
  type KeyValueStore,
  type KeyValueTx,
  openFileStore,
  prefixStore,
} from "@leaderlab/lnd-node";
import { openStoredWallet, type StoredWallet } from "./stored-wallet.ts";

/** Options of `LabStore.open`. */
export interface LabStoreOptions {
  /** The lab's clock, which timestamps blocks. */
  readonly clock: Pick<Clock, "unixNow">;
  /** A clock that is never paused, for background syncs. */
  readonly realClock: Clock;
  /** The height at which a new chain starts. Default: 100. */
  readonly height?: number | undefined;
  /** Runs before each write. If it throws, the store fails as it would on a full disk. */
  readonly beforeWrite?: () => void;
  /** @internal Receives warnings for the user. */
  readonly onNotice?: (text: string) => void;
}

const ledgerPrefix = "ledger/";
const recordPrefix = "lab/";
const nodePrefix = "nodes/";
/** Sorts after every name, because UTF-8 never contains this byte. */
const lastKey = Buffer.from([0xff]);
/** The longest time that a write stays in the operating system's cache. */
const syncDelayMs = 1000;

/**
 * Stores a lab's ledger, its own records and the databases of all its nodes in one file.
 *
 * Every transaction of a node also carries the ledger's unsaved changes. Whenever the process dies,
 * the file therefore holds a state that the whole lab really was in, and no node comes back with
 * a channel state that is older or newer than its peer's.
 *
 * The ledger is stored as rows of plain data, from which its indexes and the UTXO set are rebuilt. A
 * missing table starts empty, and a missing channel field keeps its default.
 *
 * A failed write is final. Memory is then ahead of the file, so all later writes and all replies
 * that wait for `save` fail too.
 */
export class LabStore {
  /** The network to give to every node. Its nodes reply only after their changes are saved. */
  readonly lightning: LightningNetwork & { readonly ledger: Ledger };
  readonly #file: KeyValueStore;
  readonly #beforeWrite: () => void;
  readonly #records: Map<string, string>;
  /** The changes to the ledger and the records that no transaction has picked up yet, by key. */
  readonly #unsaved = new Map<string, string | undefined>();
  /** Set while a transaction is being written. It resolves once its failure, if any, is recorded. */
  #pendingWrite: Deferred<void> | undefined;
  readonly #restored = new Deferred<void>();
  readonly #failed = new Deferred<Error>();
  #failure: Error | undefined;

  private constructor(
    file: KeyValueStore,
    ledger: Ledger,
    records: Map<string, string>,
    options: LabStoreOptions,
  ) {
    this.#file = file;
    this.#records = records;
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
    const { clock, realClock, onNotice } = options;
    const { Ledger } = await import("@leaderlab/ledger");
    const deferredSync = { clock: realClock, delayMs: syncDelayMs };
    const file = await openFileStore(path, {
      clock: realClock,
      timeoutMs: 1,
      deferredSync,
      onNotice,
    });
    try {
      const ledger = new Ledger(
        () => clock.unixNow(),
        await readAll(file, ledgerPrefix),
        options.height,
      );
      return new LabStore(file, ledger, new Map(await readAll(file, recordPrefix)), options);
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
      `${nodePrefix}${name}/`,
    );
  }

  /** Deletes a wallet's database in one transaction. No node may be using it. */
  async deleteDatabase(name: string): Promise<void> {
    const database = this.openDatabase(name);
    // A node's keys are binary, but none starts with this many 0xff bytes.
    const end = Buffer.alloc(64, 0xff);
    const entries = await database.view((view) =>
      view.scan(Buffer.alloc(0), end, { limit: Infinity }),
    );
    await database.update(async (tx) => {
      for (const { key } of entries) tx.delete(key);
    });
  }

  /** Lists the names of the databases that hold anything. */
  listDatabases(): Promise<readonly string[]> {
    return prefixStore(this.#file, nodePrefix).view(async (view) => {
      const names: string[] = [];
      for (let from = Buffer.alloc(0); ;) {
        const [entry] = await view.scan(from, lastKey, { limit: 1 });
        if (entry === undefined) return names;
        const [name = ""] = String(entry.key).split("/");
        names.push(name);
        // "0" is the character after "/".
        from = Buffer.from(`${name}0`);
      }
    });
  }

  /** Unlocks the wallet in a database. Returns undefined if that fails. */
  openWallet(name: string, password: string): Promise<StoredWallet | undefined> {
    return openStoredWallet(this.openDatabase(name), password).catch(() => undefined);
  }

  /** Returns one of the lab's own records, such as its settings. */
  getRecord(name: string): string | undefined {
    return this.#records.get(name);
  }

  /** Sets or deletes a record. The next transaction saves it together with the ledger's changes. */
  setRecord(name: string, text: string | undefined): void {
    if (this.#records.get(name) === text) return;
    if (text === undefined) this.#records.delete(name);
    else this.#records.set(name, text);
    this.#unsaved.set(recordPrefix + name, text);
  }

  /** Writes the unsaved changes. Returns undefined at once if there is nothing to wait for. */
  save(): Promise<void> | undefined {
    this.#collectChanges();
    const isSaved = this.#unsaved.size === 0 && this.#pendingWrite === undefined;
    return isSaved && this.#failure === undefined ? undefined : this.#update(async () => {});
  }

  /** Saves the ledger if possible, syncs the file and releases its lock. */
  async close(): Promise<void> {
    await this.save()?.catch(() => {});
    await this.#file.close();
  }

  #collectChanges(): void {
    for (const [key, text] of this.lightning.ledger.takeChanges())
      this.#unsaved.set(ledgerPrefix + key, text);
  }

  async #update<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T> {
    let isWriting = false;
    try {
      return await this.#file.update(async (tx) => {
        // The file may start this transaction before it reports that the previous one has failed.
        await this.#pendingWrite?.promise;
        if (this.#failure !== undefined) throw this.#failure;
        const result = await work(tx);
        isWriting = true;
        this.#pendingWrite = new Deferred();
        this.#beforeWrite();
        this.#collectChanges();
        for (const [key, text] of this.#unsaved) {
          if (text === undefined) tx.delete(Buffer.from(key));
          else tx.put(Buffer.from(key), Buffer.from(text));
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
      if (isWriting) {
        this.#pendingWrite?.resolve();
        this.#pendingWrite = undefined;
      }
    }
  }
}

async function readAll(file: KeyValueStore, prefix: string): Promise<[string, string][]> {
  const range = [Buffer.alloc(0), lastKey, { limit: Infinity }] as const;
  const entries = await prefixStore(file, prefix).view((view) => view.scan(...range));
  return entries.map(({ key, value }) => [String(key), String(value)]);
}
