import { type Clock, createHostClock } from "@leaderlab/clock";
import {
  type AppliedToxic,
  FaultError,
  formatLinkName,
  type Undo,
} from "@leaderlab/cluster-faults";
import { KeyedQueue, type KeyValueStore, type LndConfig } from "@leaderlab/lnd-node";
import { type ConnectPostgres, openPostgresBackend } from "@leaderlab/lnd-node/postgres";
import { MemoryNetwork } from "../memory/memory-network.ts";
import { MemoryPostgres, type PostgresDisk } from "../memory/memory-postgres.ts";
import { createMemoryPostgresClient } from "../memory/memory-postgres-client.ts";
import type { Writes } from "../memory/postgres-tables.ts";
import type { LinkedPostgres, StoreDeps } from "./linked-postgres.ts";
import type { PendingWork } from "./pending-work.ts";

export interface StoredPostgresDeps {
  /** Its timers without a delay must fire even while the cluster's clock is paused. */
  readonly clock: Clock;
  readonly seed: number;
  readonly work: PendingWork;
}

/** Sorts after every key, because each begins with the name of a database. */
const lastKey = Buffer.of(0xff);

/**
 * The simulated Postgres, with its rows in a key-value store. They have the keys that they have on
 * bolt, so a node can open the store either way. It has no port.
 */
export class StoredPostgres extends MemoryPostgres implements LinkedPostgres {
  /** How many statements were answered. While it grows, a transaction is under way. */
  traffic = 0;
  readonly #network: MemoryNetwork;
  readonly #clock: Clock;
  readonly #nodes = new Set<string>();

  private constructor(network: MemoryNetwork, clock: Clock, disk: PostgresDisk) {
    super(network, clock, disk);
    this.#network = network;
    this.#clock = clock;
  }

  /** Starts the server with the rows of `store`. */
  static async start(store: KeyValueStore, deps: StoredPostgresDeps): Promise<StoredPostgres> {
    const { clock, seed, work } = deps;
    const rows = await store.view((view) => view.scan(Buffer.of(), lastKey, { limit: Infinity }));
    const write = (writes: Writes) => work.track(saveWrites(store, writes));
    const network = new MemoryNetwork({ clock, seed, speed: { latencyMs: 0 } });
    return new StoredPostgres(network, clock, { rows, write });
  }

  addLink(node: string): void {
    this.#nodes.add(node);
  }

  /** Adds a toxic to links that lead to Postgres. Throws a FaultError if none matches. */
  addToxic(applied: AppliedToxic): Undo {
    const { link } = applied;
    if (link.from === "*" || this.#nodes.has(link.from)) return this.#network.addToxic(applied);
    const nodes = [...this.#nodes].join(", ");
    throw new FaultError(`unknown link ${formatLinkName(link)}; only ${nodes} can use Postgres`);
  }

  async openStore(node: string, config: LndConfig, deps: StoreDeps): Promise<KeyValueStore> {
    const store = await openPostgresBackend(config, deps, this.#connectFrom(node));
    // A node's transactions take turns, because a retry after a conflict would wait for a paused clock.
    // One that waits for a lock must not block those on other tables.
    const turns = new KeyedQueue();
    const update: KeyValueStore["update"] = (work) =>
      this.hasLocks ? store.update(work) : turns.run("", () => store.update(work));
    return { ...store, update };
  }

  override async wipe(): Promise<void> {
    throw new FaultError("a stored lab's Postgres cannot be wiped. Start the lab afresh instead.");
  }

  #connectFrom(name: string): ConnectPostgres {
    const host = { name, clock: createHostClock(this.#clock) };
    const connect = createMemoryPostgresClient(this.#network, host);
    return async (dsn, signal) => {
      const { run, close } = await connect(dsn, signal);
      return { close, run: (statement) => run(statement).finally(() => this.traffic++) };
    };
  }
}

function saveWrites(store: KeyValueStore, writes: Writes): Promise<void> {
  return store.update(async (tx) => {
    for (const [name, value] of writes) {
      const key = Buffer.from(name, "latin1");
      if (value === undefined) tx.delete(key);
      else tx.put(key, value);
    }
  });
}
