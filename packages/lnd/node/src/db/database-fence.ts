import { withTimeout } from "@leaderlab/clock";
import { Deferred } from "../async/deferred.ts";
import type { DatabaseError, KeyValueStore, KeyValueTx, KeyValueView } from "./key-value-store.ts";
import { adminShutdownError, toStatementError, toTransactionError } from "./postgres-failure.ts";
import { logFailedRead, type PostgresDeps } from "./postgres-store.ts";
import { findTable } from "./postgres-tx.ts";

/** The delay from the first refusal to the shutdown. A real lnd also keeps answering briefly. */
const shutdownDelayMs = 100;

/** The dependencies of one process's access to a fenced database. */
export interface FenceDeps extends Pick<PostgresDeps, "clock" | "log" | "requestShutdown"> {
  /** Called when the database first refuses the process. */
  readonly onFenced?: (() => void) | undefined;
}

/**
 * Simulates examples/cluster/fence.sql on any store: a cluster's database serves only the process
 * that opened it last. Every other process gets Postgres's errors, and shuts down.
 */
export class DatabaseFence {
  readonly #graceMs: number;
  #holder: FencedStore | undefined;

  /** A takeover waits up to `graceMs` for the previous holder to close the database. Default: 0. */
  constructor({ graceMs = 0 } = {}) {
    this.#graceMs = graceMs;
  }

  /** Whether the process with this clock opened the database last. Every process has its own clock. */
  isHeldBy(clock: FenceDeps["clock"]): boolean {
    return this.#holder?.clock === clock;
  }

  /**
   * Revokes the previous holder's access, and returns a fenced wrapper around `store`. If `signal`
   * aborts during the wait, it closes `store` and rejects, and the previous holder keeps its access.
   */
  async takeOver(
    store: KeyValueStore,
    deps: FenceDeps,
    signal: AbortSignal,
  ): Promise<KeyValueStore> {
    if (this.#holder !== undefined && this.#graceMs > 0) {
      const { promise } = this.#holder.closed;
      await withTimeout(deps.clock, this.#graceMs, promise, { signal }).catch(() => {});
      if (signal.aborted) await store.close();
      signal.throwIfAborted();
    }
    this.#holder?.revoke();
    this.#holder = new FencedStore(store, deps);
    return this.#holder;
  }
}

/** One process's access to the database. */
class FencedStore implements KeyValueStore {
  /** Resolves when the process has closed the database, which it also does when it is killed. */
  readonly closed = new Deferred<void>();
  readonly clock: FenceDeps["clock"];
  readonly #store: KeyValueStore;
  readonly #deps: FenceDeps;
  #isRevoked = false;
  #wasRefused = false;

  constructor(store: KeyValueStore, deps: FenceDeps) {
    this.clock = deps.clock;
    this.#store = store;
    this.#deps = deps;
  }

  /** Ends the process's sessions, which rolls back its open transactions, and denies it new ones. */
  revoke(): void {
    this.#isRevoked = true;
    this.#store.close().catch(() => {});
  }

  update: KeyValueStore["update"] = (work) =>
    this.#transact(work, (run) => this.#store.update(run));

  view: KeyValueStore["view"] = (work) => this.#transact(work, (run) => this.#store.view(run));

  close(): Promise<void> {
    this.closed.resolve();
    return this.#store.close();
  }

  async #transact<Tx, T>(
    work: (tx: Tx | (KeyValueTx & KeyValueView)) => Promise<T>,
    begin: (run: (tx: Tx) => Promise<T>) => Promise<T>,
  ): Promise<T> {
    if (this.#isRevoked) return work(this.#createDeniedTx());
    try {
      return await begin(async (tx) => {
        const result = await work(tx);
        // Closing an in-process store does not abort its transactions, so abort this one here.
        if (this.#isRevoked) throw toStatementError(adminShutdownError);
        return result;
      });
    } catch (error) {
      throw this.#isRevoked ? this.#refuse(adminShutdownError) : error;
    }
  }

  #createDeniedTx(): KeyValueTx & KeyValueView {
    const deny = (key: Buffer): never => {
      const message = `permission denied for table ${findTable(key)}`;
      throw this.#refuse({ severity: "ERROR", code: "42501", message });
    };
    const read = async (key: Buffer) => deny(key);
    return { get: read, scan: read, put: deny, delete: deny };
  }

  /** Shuts the node down, as any failed read does, and returns the transaction's error. */
  #refuse(response: typeof adminShutdownError): DatabaseError {
    const error = toStatementError(response);
    const { clock, log, onFenced, requestShutdown } = this.#deps;
    logFailedRead(error, log);
    if (!this.#wasRefused) {
      onFenced?.();
      clock.setTimer(shutdownDelayMs, () => requestShutdown?.());
    }
    this.#wasRefused = true;
    return toTransactionError(error);
  }
}
