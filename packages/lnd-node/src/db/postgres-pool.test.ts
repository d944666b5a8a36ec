import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { openPostgresStore } from "./postgres-store.ts";

/** Encodes a backend message of Postgres's wire protocol. */
function message(type: string, body: readonly number[]): Buffer {
  return Buffer.from([type.charCodeAt(0), 0, 0, 0, body.length + 4, ...body]);
}

const authentication = (method: number) => message("R", [0, 0, 0, method]);
const readyForQuery = message("Z", [0x49]);
const loggedIn = Buffer.concat([authentication(0), readyForQuery]);

/**
 * Opens a store on a fake server. The server answers the startup message with `greeting` and then
 * sends nothing more.
 */
async function openOnFakeServer(t: TestContext, greeting: Buffer, timeoutMs = 0) {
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
  const opening = openPostgresStore({
    dsn: `postgres://lnd@127.0.0.1:${(server.address() as AddressInfo).port}/lnd`,
    timeoutMs,
    maxConnections: 1,
    clock,
    random: createSeededRandom(1),
    signal: shutdown.signal,
  });
  const failure = opening.then(() => assert.fail("the store opened"), String);
  await started;
  return { clock, shutdown, failure, closed };
}

test("opening times out if the server accepts the connection but never answers", async (t) => {
  const { clock, failure, closed } = await openOnFakeServer(t, Buffer.alloc(0));
  await clock.advance(30_000);
  assert.match(await failure, /^DatabaseError: failed to connect to `user=lnd/);
  await closed;
});

test("a shutdown cancels a login that the server does not answer", async (t) => {
  const { shutdown, failure, closed } = await openOnFakeServer(t, Buffer.alloc(0));
  shutdown.abort(new Error("context canceled"));
  assert.equal(await failure, "DatabaseError: context canceled");
  await closed;
});

test("an authentication method that the driver does not know is a connection error", async (t) => {
  const gssapi = 7;
  const { failure } = await openOnFakeServer(t, authentication(gssapi));
  assert.match(await failure, /^DatabaseError: failed to connect to .*message type 7/);
});

test("the query timeout also applies to a server that has stopped answering", async (t) => {
  const { failure, closed } = await openOnFakeServer(t, loggedIn, 1);
  assert.equal(await failure, "DatabaseError: context deadline exceeded");
  await closed;
});
