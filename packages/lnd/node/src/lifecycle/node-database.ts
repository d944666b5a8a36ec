import { Deferred } from "../async/deferred.ts";
import { type DatabaseBackend, isRemoteBackend, type LndConfig } from "../config/lnd-config.ts";
import { EtcdReadError } from "../db/etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { observeCommits } from "../db/observe-commits.ts";
import { createPausableStore } from "../db/pausable-store.ts";
import { type ReadSkipper, runTransactions } from "../db/transaction-plan.ts";
import { GoPanic } from "../errors/go-panic.ts";
import { startupTexts } from "../errors/index.ts";
import type { HostEnvironment, SimulatedLink } from "../host/host-environment.ts";
import type { Log } from "../log/log.ts";
import type { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import type { ReadyKeyRules } from "../wallet/wallet.ts";
import { type OpenStoreDeps, openStore } from "./open-store.ts";
import { getReadyKeyRules } from "./ready-key.ts";
import { type StartupStep, startupSteps } from "./startup-plan.ts";

/** These errors are shared by all nodes, because capturing stack traces slows simulations down. */
const canceledError = new Error(startupTexts.contextCanceled);
const closedError = new Error("the database is closed");

/** A database that answers a read within this many milliseconds counts as nearby. */
const nearbyMs = 5;
/** The link to a database in the same data centre, where a round trip takes a millisecond. */
const nearbyLink: SimulatedLink = { getAddedDelayMs: () => 0, timeRoundTrips: (count) => count };

/** Options for opening a node's database. */
export interface NodeDatabaseDeps extends OpenStoreDeps {
  readonly machine: HostEnvironment;
  readonly log: Log;
  /** Called after each transaction that wrote something. */
  readonly onCommit: () => void;
}

/**
 * Owns a node's database connection. lnd passes no cancellation to a remote database, so a shutdown
 * request interrupts none of its work: only `close` and `abort` do.
 */
export class NodeDatabase {
  readonly #config: LndConfig;
  readonly #deps: NodeDatabaseDeps;
  readonly #opened = new Deferred<KeyValueStore>();
  readonly #closing = new AbortController();
  #skipsReads = false;

  constructor(config: LndConfig, deps: NodeDatabaseDeps) {
    this.#config = config;
    this.#deps = deps;
  }

  /** Whether the database is etcd or Postgres. */
  get isRemote(): boolean {
    return isRemoteBackend(this.#config.db.backend);
  }

  /** Whether a lab is being set up on its own database, which need not be put under lnd's load. */
  get abridgesSetup(): boolean {
    const { isSettingUp, hasExternalDatabase } = this.#deps.machine;
    return isSettingUp?.() === true && !(this.isRemote && hasExternalDatabase);
  }

  /** How the node finds a wallet in this database. */
  get readyKey(): ReadyKeyRules {
    return getReadyKeyRules(this.#config, this.#deps.listLeaderReleases);
  }

  /** Resolves with the open store. Rejects if the database is closed first. */
  get store(): Promise<KeyValueStore> {
    return this.#opened.promise;
  }

  /**
   * Opens the database, after any simulated migration. Rejects with a `DatabaseError` that has lnd's
   * message. `stopping` interrupts only that migration, and the opening of a local database, which
   * may wait for a file lock.
   */
  async open(stopping: AbortSignal, overrides: SimulationOverrides): Promise<void> {
    const { clock, log, onCommit } = this.#deps;
    const startMs = clock.now();
    log("INF", "LTND", "Opening the main database, this might take a few minutes...");
    log("INF", "LTND", openingText(this.#config.db.backend));
    const step = startupSteps.openDatabases;
    if (!this.isRemote) await this.run(step, stopping);
    await this.#migrate(overrides.settings.migrationMs, stopping);
    const cancelOpening = () => this.#closing.abort(stopping.reason);
    if (!this.isRemote) stopping.addEventListener("abort", cancelOpening, { once: true });
    try {
      const store = await openStore(this.#config, this.#deps, this.#closing.signal);
      const pausable = createPausableStore(store, clock, this.#closing.signal);
      this.#opened.resolve(observeCommits(pausable, onCommit));
    } finally {
      stopping.removeEventListener("abort", cancelOpening);
    }
    if (this.isRemote) await this.run(step, stopping);
    const elapsedMs = (clock.now() - startMs).toFixed(2);
    log("INF", "LTND", `Database(s) now open (time_to_open=${elapsedMs}ms)!`);
  }

  /** Simulates a database migration. The node stays in WAITING_TO_START, like a follower. */
  async #migrate(migrationMs: number, stopping: AbortSignal): Promise<void> {
    if (migrationMs === 0) return;
    const { clock, log } = this.#deps;
    log("INF", "CHDB", "Performing database schema migration (--sim.migration-time)");
    await clock.sleep(migrationMs, stopping);
  }

  /**
   * Does the database work of a startup step. Rejects with a `DatabaseError` that has lnd's message.
   *
   * A local database has no latency and no outages, so there the step is a delay, which `signal`
   * interrupts. A node without `--sim.kdf-time` is meant to start quickly, and replaces the reads
   * from a nearby database with the same delay, because they would cost it a second of CPU time.
   * An abridged startup replaces them with the time that they would have taken.
   */
  async run(step: StartupStep, signal: AbortSignal): Promise<void> {
    const { clock, machine } = this.#deps;
    const { kdfMs, db } = this.#config;
    const sleep = async (delayMs: number) => {
      if (delayMs > 0) await clock.sleep(delayMs, this.isRemote ? this.#closing.signal : signal);
    };
    const localMs = machine.startsQuickly?.() ? 0 : step.localMs;
    if (!this.isRemote) return sleep(localMs);
    if (kdfMs && !machine.abridgesStartup) return this.#transact(step);
    if (this.abridgesSetup) return;
    const link = (kdfMs && db.backend === "etcd" && machine.etcdLink) || nearbyLink;
    let hasSkipped = this.#skipsReads;
    await this.#transact(step, {
      clock,
      isFast: (readMs) => {
        // On a busy machine every read is slow, and making all of them would slow it down further.
        if (machine.startsQuickly?.()) return true;
        const addedMs = link.getAddedDelayMs();
        return addedMs !== undefined && readMs - addedMs < nearbyMs;
      },
      wait: async (roundTrips) => {
        hasSkipped = true;
        if (kdfMs) await sleep(link.timeRoundTrips(roundTrips));
      },
    });
    if (hasSkipped && !kdfMs) await sleep(localMs);
  }

  /**
   * Notes that this start has created the wallet. Without `--sim.kdf-time`, that is the setup of a
   * test rather than a takeover, so the remaining steps skip their reads at any latency.
   */
  noteNewWallet(): void {
    this.#skipsReads = !this.#config.kdfMs;
  }

  async #transact(step: StartupStep, skipper?: ReadSkipper): Promise<void> {
    const store = await this.store;
    const plan = step.transactions.filter(({ writes }) => !this.#skipsReads || writes);
    try {
      await runTransactions(store, plan, skipper);
    } catch (error) {
      if (step.panicsOnFailedRead && (error as Error).cause instanceof EtcdReadError) {
        await runTransactions(store, step.transactions.slice(0, 1)).catch(() => {});
        throw new GoPanic(startupTexts.nilPointerPanic);
      }
      throw new DatabaseError(`${step.errorPrefix}: ${(error as Error).message}`, { cause: error });
    }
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
  const instances = "graph and channel state DB instances";
  if (!isRemoteBackend(backend)) return `Creating local ${instances}`;
  return `Using remote ${backend} database! Creating ${instances}`;
}
