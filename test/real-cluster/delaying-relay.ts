import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";
import pg from "pg";
import { freePort } from "../harness/free-port.ts";
import { clock } from "./wait-for.ts";

/** A relay in front of Postgres that stands in for a network. It delays what clients send. */
export class DelayingRelay implements AsyncDisposable {
  /** The delay, which timers stretch by a fraction of a millisecond. */
  delayMs = 0;
  readonly #server: Server;
  readonly #port: number;

  private constructor(port: number, targetPort: number) {
    this.#port = port;
    this.#server = createServer({ noDelay: true }, async (client) => {
      const server = connect({ host: "127.0.0.1", port: targetPort, noDelay: true });
      server.on("error", () => client.destroy()).pipe(client);
      try {
        for await (const chunk of client) {
          if (this.delayMs > 0) await clock.sleep(this.delayMs);
          server.write(chunk);
        }
      } catch {
        // A client that is killed resets its connection.
      } finally {
        server.end();
      }
    });
  }

  static async start(dsn: string): Promise<DelayingRelay> {
    const relay = new DelayingRelay(await freePort(), Number(new URL(dsn).port));
    await once(relay.#server.listen(relay.#port, "127.0.0.1"), "listening");
    return relay;
  }

  /** Returns a DSN that leads through the relay. */
  reroute(dsn: string): string {
    return Object.assign(new URL(dsn), { port: this.#port }).href;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close();
  }
}

/** Measures the mean time of a trivial query, in milliseconds. */
export async function measureRoundTrip(dsn: string): Promise<number> {
  const count = 2000;
  const client = new pg.Client(dsn);
  await client.connect();
  const startMs = clock.now();
  for (let index = 0; index < count; index++) await client.query("SELECT 1");
  const meanMs = (clock.now() - startMs) / count;
  await client.end();
  return Math.round(100 * meanMs) / 100;
}
