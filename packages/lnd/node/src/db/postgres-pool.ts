import { Deferred } from "../async/deferred.ts";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import type { PostgresConnection } from "./postgres-connection.ts";
import { type LoginOptions, logIn } from "./postgres-login.ts";

/** How many connections stay open while unused. This is the default of Go's database/sql. */
export const maxIdleConnections = 2;

/** Options of a `PostgresPool`. */
export interface PostgresPoolOptions extends LoginOptions {
  /** The most connections that may be open at once. */
  readonly maxOpen: number;
}

/** A connection that a caller has taken from the pool. */
export interface PooledConnection {
  readonly connection: PostgresConnection;
  /** How long the connection was unused, in milliseconds. 0 for a new one. */
  readonly idleMs: number;
}

/**
 * A connection pool. As in lnd, a caller waits without a timeout for a free connection, and for a
 * login unless the DSN has a `connect_timeout`. Mirrors: Go database/sql.DB.
 */
export class PostgresPool {
  readonly #options: PostgresPoolOptions;
  readonly #connections = new Set<PostgresConnection>();
  readonly #idle: { readonly connection: PostgresConnection; readonly sinceMs: number }[] = [];
  readonly #logins = new Set<AbortController>();
  readonly #waiters: Deferred<void>[] = [];
  #closeReason: DatabaseError | undefined;

  constructor(options: PostgresPoolOptions) {
    this.#options = options;
  }

  /** The error of every call after `close`. Undefined while the pool is open. */
  get closeReason(): DatabaseError | undefined {
    return this.#closeReason;
  }

  /** Whether `acquire` would have to wait for another caller's connection. */
  get isExhausted(): boolean {
    const openCount = this.#connections.size + this.#logins.size;
    return this.#idle.length === 0 && openCount >= this.#options.maxOpen;
  }

  /** Takes a connection, which the caller must release or discard. Rejects with a `DatabaseError`. */
  async acquire(): Promise<PooledConnection> {
    while (this.#closeReason === undefined && this.isExhausted) {
      const waiter = new Deferred<void>();
      this.#waiters.push(waiter);
      await waiter.promise;
    }
    if (this.#closeReason !== undefined) throw this.#closeReason;
    const idle = this.#idle.pop();
    if (idle === undefined) return { connection: await this.#logIn(), idleMs: 0 };
    return { connection: idle.connection, idleMs: this.#options.clock.now() - idle.sinceMs };
  }

  /** Returns a working connection to the pool. */
  release(connection: PostgresConnection): void {
    if (this.#closeReason !== undefined || this.#idle.length >= maxIdleConnections) {
      this.discard(connection);
      return;
    }
    this.#idle.push({ connection, sinceMs: this.#options.clock.now() });
    this.#waiters.shift()?.resolve();
  }

  /** Closes a connection, which makes room for a new one. */
  discard(connection: PostgresConnection): void {
    connection.close();
    if (this.#connections.delete(connection)) this.#waiters.shift()?.resolve();
  }

  /** Drops every connection and login, and fails all waiting callers with `reason`. */
  close(reason: string = postgresTexts.closed): void {
    this.#closeReason ??= new DatabaseError(reason);
    for (const login of this.#logins) login.abort();
    for (const connection of this.#connections) this.discard(connection);
    for (const waiter of this.#waiters.splice(0)) waiter.resolve();
  }

  async #logIn(): Promise<PostgresConnection> {
    const login = new AbortController();
    this.#logins.add(login);
    try {
      const connection = await logIn(this.#options, login.signal);
      if (login.signal.aborted) connection.close();
      login.signal.throwIfAborted();
      this.#connections.add(connection);
      return connection;
    } catch (error) {
      this.#waiters.shift()?.resolve();
      throw this.#closeReason ?? error;
    } finally {
      this.#logins.delete(login);
    }
  }
}
