import { createRequire } from "node:module";
import type { Duplex } from "node:stream";
import type pg from "pg";

/** A connection pool that neither crashes nor hangs, whatever the server does. */
export interface PostgresPool {
  /** Checks out a client, which the caller must release. */
  connect(): Promise<pg.PoolClient>;
  /** Cancels pending logins, waits for checked-out clients, and closes every socket. */
  close(): Promise<void>;
}

/** Creates a pool. No connection is opened until the first `connect`. */
export function createPostgresPool(config: pg.PoolConfig): PostgresPool {
  // Loaded lazily, because most nodes use another backend.
  const { Client, Pool } = createRequire(import.meta.url)("pg") as typeof pg;
  const openClients = new Set<pg.Client>();
  const connectingClients = new Set<pg.Client>();

  class TrackedClient extends Client {
    constructor(options?: pg.ClientConfig) {
      super(options);
      const { connection } = this;
      openClients.add(this);
      connectingClients.add(this);
      this.once("connect", () => connectingClients.delete(this));
      connection.once("end", () => {
        openClients.delete(this);
        connectingClients.delete(this);
      });
      // Without a listener, a lost connection would crash the process. The pool listens only while
      // a client is idle; in a transaction, the pending or next query rejects.
      this.on("error", () => {});
      catchParserErrors(connection.stream);
      connection.once("sslconnect", () => catchParserErrors(connection.stream));
    }
  }

  const pool = new Pool({ ...config, Client: TrackedClient });
  // The pool replaces an idle client whose connection is lost.
  pool.on("error", () => {});
  return {
    connect: () => pool.connect(),
    async close() {
      const ended = pool.end();
      for (const client of connectingClients) client.connection.stream.destroy();
      await ended;
      // The driver waits for the server to hang up, which a frozen server never does.
      for (const client of openClients) client.connection.stream.destroy();
    },
  };
}

/**
 * Turns an exception in a `data` listener into a socket error. The driver's parser throws from that
 * listener when it gets an unsupported message, such as a request for GSSAPI authentication.
 */
function catchParserErrors(socket: Duplex): void {
  const emit = socket.emit.bind(socket);
  socket.emit = (event: string | symbol, ...args: unknown[]) => {
    try {
      return emit(event, ...args);
    } catch (error) {
      if (event !== "data") throw error;
      socket.destroy(error as Error);
      return true;
    }
  };
}
