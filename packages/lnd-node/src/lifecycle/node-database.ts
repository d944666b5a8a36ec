import { Deferred } from "../async/deferred.ts";
import type { DatabaseBackend, LndConfig } from "../config/lnd-config.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import { observeCommits } from "../db/observe-commits.ts";
import { startupTexts } from "../errors/index.ts";
import type { Log } from "../log/log.ts";
import { type OpenStoreDeps, openStore } from "./open-store.ts";

/** How long it takes to open the database, modelled on a real lnd on a small machine. */
const openDurationMs = 25;

/** These errors are shared by all nodes, because capturing stack traces slows simulations down. */
const canceledError = new Error(startupTexts.contextCanceled);
const closedError = new Error("the database is closed");

/** Options for opening a node's database. */
export interface NodeDatabaseDeps extends OpenStoreDeps {
  readonly log: Log;
  /** Called after each transaction that wrote something. */
  readonly onCommit: () => void;
}

/**
 * Owns a node's database connection. A shutdown request cancels opening it. Once it is open, only
 * `close` or `abort` cancels its work, because the server still reads it while shutting down.
 */
export class NodeDatabase {
  readonly #opened = new Deferred<KeyValueStore>();
  readonly #closing = new AbortController();

  /** Resolves with the open store. Rejects if the database is closed first. */
  get store(): Promise<KeyValueStore> {
    return this.#opened.promise;
  }

  /**
   * Runs `migrate`, then opens the database. Rejects with a `DatabaseError` that has lnd's message,
   * or with the signal's reason.
   */
  async open(
    config: LndConfig,
    deps: NodeDatabaseDeps,
    { signal, migrate }: { readonly signal: AbortSignal; migrate(): Promise<void> },
  ): Promise<void> {
    const { clock, log, onCommit } = deps;
    const startMs = clock.now();
    log("INF", "LTND", "Opening the main database, this might take a few minutes...");
    log("INF", "LTND", openingText(config.db.backend));
    await clock.sleep(openDurationMs, signal);
    await migrate();
    const cancelOpening = () => this.#closing.abort(signal.reason);
    signal.addEventListener("abort", cancelOpening, { once: true });
    try {
      const store = await openStore(config, deps, this.#closing.signal);
      this.#opened.resolve(observeCommits(store, onCommit));
    } finally {
      signal.removeEventListener("abort", cancelOpening);
    }
    const elapsedMs = (clock.now() - startMs).toFixed(2);
    log("INF", "LTND", `Database(s) now open (time_to_open=${elapsedMs}ms)!`);
  }

  /** Cancels all pending work immediately. */
  abort(reason: Error): void {
    this.#closing.abort(reason);
  }

  /** Cancels pending work, and closes files and connections. */
  async close(): Promise<void> {
    this.abort(canceledError);
    this.#opened.reject(closedError);
    const store = await this.#opened.promise.catch(() => undefined);
    await store?.close();
  }
}

/** Returns the line that lnd logs while it opens a backend. Mirrors: lnd BuildDatabase. */
function openingText(backend: DatabaseBackend): string {
  const isRemote = backend === "etcd" || backend === "postgres";
  const instances = "graph and channel state DB instances";
  if (!isRemote) return `Creating local ${instances}`;
  return `Using remote ${backend} database! Creating ${instances}`;
}
