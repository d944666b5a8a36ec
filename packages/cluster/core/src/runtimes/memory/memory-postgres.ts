import { type Clock, createHostClock } from "@leaderlab/clock";
import { FaultError, type Undo } from "@leaderlab/cluster-faults";
import {
  adminShutdownError,
  type KeyValue,
  type PostgresStatement,
} from "@leaderlab/lnd-node/postgres";
import type { ManagedPostgres } from "../managed-postgres.ts";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { PostgresTables, SqlError, type Writes } from "./postgres-tables.ts";

const address = "10.0.1.1:5432";
/** The SQLSTATE of a failed write. */
const ioError = "58030";

/** The response to the oldest unanswered statement. A FATAL error can also come unasked. */
export type PostgresResponse =
  { readonly rows: readonly KeyValue[] } | { readonly error: SqlError };

/** Where a Postgres keeps its rows between runs. */
export interface PostgresDisk {
  /** The rows with which the server starts. */
  readonly rows: readonly KeyValue[];
  /** Saves a transaction. Its COMMIT is answered afterwards, and fails if this rejects. */
  write(writes: Writes): Promise<void>;
}

/** A Postgres on the in-memory network. It keeps its data across restarts. */
export class MemoryPostgres implements ManagedPostgres {
  readonly dsn = `postgres://lnd@${address}/postgres?sslmode=disable`;
  readonly #network: MemoryNetwork;
  readonly #host: NetworkHost;
  /** The statements that each session has yet to run. The first one waits for a lock. */
  readonly #sessions = new Map<ConnectionEnd, PostgresStatement[]>();
  readonly #locks = new Set<{ readonly table: string }>();
  #tables: PostgresTables;
  /** The write to the disk that the latest statement began. */
  #write: Promise<void> | undefined;
  #stopListening: () => void;

  /** Starts the server. Without a disk, it starts empty. */
  constructor(network: MemoryNetwork, clock: Clock, disk?: PostgresDisk) {
    this.#tables = new PostgresTables(disk?.rows, (writes) => {
      this.#write = disk?.write(writes);
    });
    this.#network = network;
    this.#host = { name: "postgres", clock: createHostClock(clock) };
    this.#stopListening = this.#listen();
  }

  /** Whether any table is locked. */
  get hasLocks(): boolean {
    return this.#locks.size > 0;
  }

  async start(): Promise<void> {
    this.#stopListening = this.#listen();
  }

  async stop(): Promise<void> {
    const { code, message } = adminShutdownError;
    const response: PostgresResponse = { error: new SqlError("FATAL", code, message) };
    for (const session of this.#sessions.keys()) session.send(response);
    await this.kill();
  }

  async kill(): Promise<void> {
    this.#stopListening();
    for (const session of this.#sessions.keys()) this.#endSession(session);
    this.#locks.clear();
    // The host answers whatever arrived during a pause with a reset.
    this.resume();
  }

  pause(): void {
    this.#host.clock.pause();
  }

  resume(): void {
    this.#host.clock.resume();
  }

  async wipe(): Promise<void> {
    this.#tables = new PostgresTables();
  }

  lockTable(table: string): Undo {
    const { names } = this.#tables;
    if (!names.includes(table)) {
      const hint =
        names.length === 0
          ? "Wait until a node has opened its database."
          : `The tables are ${names.join(", ")}.`;
      throw new FaultError(`Postgres has no table ${table}. ${hint}`);
    }
    const lock = { table };
    this.#locks.add(lock);
    return () => {
      // A paused server releases the lock only when it resumes.
      this.#host.clock.setTimer(0, () => {
        this.#locks.delete(lock);
        for (const session of this.#sessions.keys()) this.#runPending(session);
      });
    };
  }

  close(): Promise<void> {
    return this.kill();
  }

  #listen(): () => void {
    return this.#network.listen(address, this.#host, (session) => {
      const pending: PostgresStatement[] = [];
      this.#sessions.set(session, pending);
      session.onClose = () => this.#endSession(session);
      session.onMessage = (statement) => {
        pending.push(statement as PostgresStatement);
        this.#runPending(session);
      };
    });
  }

  #runPending(session: ConnectionEnd): void {
    const pending = this.#sessions.get(session) ?? [];
    for (let next = pending[0]; next !== undefined && !this.#isBlocked(next); next = pending[0]) {
      pending.shift();
      const response = this.#respond(session, next);
      const write = this.#write;
      this.#write = undefined;
      if (write === undefined) session.send(response);
      else {
        write.then(
          () => session.send(response),
          ({ message }: Error) => session.send({ error: new SqlError("ERROR", ioError, message) }),
        );
      }
    }
  }

  #isBlocked(statement: PostgresStatement): boolean {
    return "table" in statement && [...this.#locks].some(({ table }) => table === statement.table);
  }

  #respond(session: ConnectionEnd, statement: PostgresStatement): PostgresResponse {
    try {
      return { rows: this.#tables.run(session, statement) };
    } catch (error) {
      if (error instanceof SqlError) return { error };
      throw error;
    }
  }

  #endSession(session: ConnectionEnd): void {
    this.#tables.run(session, { kind: "rollback" });
    this.#sessions.delete(session);
    session.close();
  }
}
