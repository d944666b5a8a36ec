import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { Clock, Random } from "@leaderlab/clock";
import { FaultError } from "@leaderlab/cluster-faults";
import type { LinkRegistry } from "@leaderlab/cluster-faults/links";
import { type KeyValueStore, type LndConfig, thisMachine } from "@leaderlab/lnd-node";
import { adminShutdownError } from "@leaderlab/lnd-node/postgres";
import { PortReservations } from "@leaderlab/rpc/ports";
import { type EmbeddedPostgres, startEmbeddedPostgres } from "./embedded-postgres.ts";
import type { LinkedPostgres, StoreDeps } from "./linked-postgres.ts";
import { PostgresLinks } from "./postgres-links.ts";

const host = "127.0.0.1";

const toDsn = (port: number) => `postgres://postgres@${host}:${port}/postgres?sslmode=disable`;

export interface SocketsPostgresOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly registry: LinkRegistry;
  /** 0 picks a free port. */
  readonly port: number;
}

/** A client's connection, and the one that carries it on to the embedded Postgres. */
interface Session {
  readonly client: Socket;
  readonly upstream: Socket;
}

/**
 * The embedded Postgres with a life cycle. It has no process to signal, so a relay in front of it
 * does to the connections what a stopped or paused server would.
 */
export class SocketsPostgres implements LinkedPostgres {
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client));
  readonly #sessions = new Set<Session>();
  readonly #reservations = new PortReservations();
  readonly #links: PostgresLinks;
  readonly #registry: LinkRegistry;
  #embedded: EmbeddedPostgres;
  #port: number;
  #isPaused = false;

  private constructor(embedded: EmbeddedPostgres, options: SocketsPostgresOptions) {
    this.#embedded = embedded;
    this.#links = new PostgresLinks(options);
    this.#registry = options.registry;
    this.#port = options.port;
  }

  /**
   * Starts the server. Rejects with Node's error if the port is in use, or with a
   * `MissingPackageError` without PGlite.
   */
  static async start(options: SocketsPostgresOptions): Promise<SocketsPostgres> {
    const postgres = new SocketsPostgres(await startEmbeddedPostgres(), options);
    try {
      await postgres.start();
    } catch (error) {
      await postgres.close();
      throw error;
    }
    return postgres;
  }

  get dsn(): string {
    return toDsn(this.#port);
  }

  addLink(node: string): void {
    this.#links.add(node, this.#registry);
  }

  async openStore(node: string, config: LndConfig, deps: StoreDeps): Promise<KeyValueStore> {
    const dsn = toDsn(await this.#links.relay(node, this.#port));
    const db = { ...config.db, postgres: { ...config.db.postgres, dsn } };
    return thisMachine.openLocalStore({ ...config, db }, deps);
  }

  async start(): Promise<void> {
    this.#port ||= await this.#reservations.reserve(host);
    await once(this.#server.listen(this.#port, host), "listening");
    await this.#links.open();
  }

  async stop(): Promise<void> {
    for (const { client, upstream } of this.#sessions) {
      upstream.unpipe(client);
      client.write(encodeFatalError(adminShutdownError));
    }
    await this.kill();
  }

  async kill(): Promise<void> {
    this.#isPaused = false;
    this.#links.shut();
    for (const { client } of this.#sessions) client.destroy();
    if (this.#server.listening) await once(this.#server.close(), "close");
  }

  pause(): void {
    this.#isPaused = true;
    for (const { client, upstream } of this.#sessions) {
      client.unpipe(upstream);
      upstream.unpipe(client);
    }
  }

  resume(): void {
    this.#isPaused = false;
    for (const { client, upstream } of this.#sessions) client.pipe(upstream).pipe(client);
  }

  async wipe(): Promise<void> {
    await this.#embedded.stop();
    this.#embedded = await startEmbeddedPostgres();
  }

  lockTable(): never {
    throw new FaultError(
      "tableLock is not available on PGlite, which has only one session. Use a stored lab, or a scenario in memory.",
    );
  }

  async close(): Promise<void> {
    await this.kill();
    this.#reservations.release();
    await this.#embedded.stop();
  }

  #accept(client: Socket): void {
    const port = Number(new URL(this.#embedded.dsn).port);
    const upstream = connect({ host, port, noDelay: true });
    const session = { client, upstream };
    this.#sessions.add(session);
    for (const socket of [client, upstream]) {
      // A "close" follows every error.
      socket.on("error", () => {});
      socket.on("close", () => {
        this.#sessions.delete(session);
        client.destroy();
        upstream.destroy();
      });
    }
    if (!this.#isPaused) client.pipe(upstream).pipe(client);
  }
}

/** Encodes an ErrorResponse of Postgres's wire protocol. */
function encodeFatalError({ code, message }: typeof adminShutdownError): Buffer {
  const fields = Buffer.from(`SFATAL\0C${code}\0M${message}\0\0`);
  const header = Buffer.from("E\0\0\0\0");
  header.writeUInt32BE(fields.length + 4, 1);
  return Buffer.concat([header, fields]);
}
