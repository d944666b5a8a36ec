import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { openPostgres } from "../testing/open-postgres.ts";

/** Encodes a backend message of Postgres's wire protocol. */
function message(type: string, body: readonly number[]): Buffer {
  return Buffer.from([type.charCodeAt(0), 0, 0, 0, body.length + 4, ...body]);
}

const authentication = (method: number) => message("R", [0, 0, 0, method]);

/**
 * Opens a store on a fake server. The server answers the startup message with `greeting` and then
 * sends nothing more.
 */
async function openOnFakeServer(t: TestContext, greeting: Buffer, query = "") {
  const events = new EventEmitter();
  const server = createServer((socket: Socket) => {
    t.after(() => void socket.destroy());
    socket.on("error", () => {});
    socket.on("close", () => events.emit("closed"));
    socket.once("data", () => {
      socket.write(greeting);
      events.emit("startup");
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close());
  const clock = createVirtualClock();
  const shutdown = new AbortController();
  const [started, closed] = [once(events, "startup"), once(events, "closed")];
  const dsn = `postgres://lnd@127.0.0.1:${(server.address() as AddressInfo).port}/lnd?sslmode=disable${query}`;
  const opening = openPostgres(dsn, { clock, signal: shutdown.signal });
  const failure = opening.then(() => assert.fail("the store opened"), String);
  await started;
  return { clock, shutdown, failure, closed };
}

test("a login that the server does not answer fails at the DSN's connect_timeout", async (t) => {
  const { clock, failure, closed } = await openOnFakeServer(t, Buffer.of(), "&connect_timeout=5");
  await clock.advance(5000);
  assert.match(await failure, /failed to connect to `user=lnd.*context deadline exceeded$/);
  await closed;
});

test("without connect_timeout, a login waits until it is cancelled", async (t) => {
  const { clock, shutdown, failure, closed } = await openOnFakeServer(t, Buffer.of());
  await clock.advance(3_600_000);
  shutdown.abort(new Error("killed"));
  assert.equal(await failure, "Error: killed");
  await closed;
});

test("an authentication method that the driver does not know is a connection error", async (t) => {
  const gssapi = 7;
  const { failure } = await openOnFakeServer(t, authentication(gssapi));
  assert.match(await failure, /failed to connect to .*message type 7/);
});
