import { Deferred } from "../async/deferred.ts";
import type { DatabaseBackend, LndConfig } from "../config/lnd-config.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import { observeCommits } from "../db/observe-commits.ts";
import { startupTexts } from "../errors/index.ts";
import type { Log } from "../log/log.ts";
import { type OpenStoreParts, openStore } from "./open-store.ts";

/** How long opening takes, in milliseconds, as with a real lnd on a small machine. */
const openMs = 25;

/** Shared by all nodes: their stacks would say nothing, and cost a simulation much. */
const canceled = new Error(startupTexts.contextCanceled);
const closed = new Error("the database is closed");

/** Options for opening a node's database. */
export interface NodeDatabaseParts extends OpenStoreParts {
  readonly log: Log;
  /** Called after each transaction that changed something. */
  readonly onCommit: () => void;
}

/**
 * A node's database from its opening to its closing. A request to stop cancels the opening; after that only closing
 * ends its work, because a stopping server still reads it.
 */
export class NodeDatabase {
  readonly #opened = new Deferred<KeyValueStore>();
  readonly #closing = new AbortController();

  /** Rejects when the database closes before it is open. */
  get store(): Promise<KeyValueStore> {
    return this.#opened.promise;
  }

  /** `migrate` runs first. Rejects with a DatabaseError in lnd's words, or with the signal's reason. */
  async open(
    config: LndConfig,
    parts: NodeDatabaseParts,
    { signal, migrate }: { readonly signal: AbortSignal; migrate(): Promise<void> },
  ): Promise<void> {
    const { clock, log, onCommit } = parts;
    const startMs = clock.now();
    log("INF", "LTND", "Opening the main database, this might take a few minutes...");
    log("INF", "LTND", openingText(config.db.backend));
    await clock.sleep(openMs, signal);
    await migrate();
    const giveUp = () => this.#closing.abort(signal.reason);
    signal.addEventListener("abort", giveUp, { once: true });
    try {
      const store = await openStore(config, parts, this.#closing.signal);
      this.#opened.resolve(observeCommits(store, onCommit));
    } finally {
      signal.removeEventListener("abort", giveUp);
    }
    const tookMs = (clock.now() - startMs).toFixed(2);
    log("INF", "LTND", `Database(s) now open (time_to_open=${tookMs}ms)!`);
  }

  /** Cancels all pending work at once. */
  cut(reason: Error): void {
    this.#closing.abort(reason);
  }

  /** Cancels pending work, and closes files and connections. */
  async close(): Promise<void> {
    this.cut(canceled);
    this.#opened.reject(closed);
    const store = await this.#opened.promise.catch(() => undefined);
    await store?.close();
  }
}

/** Mirrors: lnd BuildDatabase. */
function openingText(backend: DatabaseBackend): string {
  const isRemote = backend === "etcd" || backend === "postgres";
  const instances = "graph and channel state DB instances";
  if (!isRemote) return `Creating local ${instances}`;
  return `Using remote ${backend} database! Creating ${instances}`;
}
