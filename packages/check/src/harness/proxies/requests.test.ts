import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { openRest } from "./requests.ts";

const posixOnly = {
  skip: process.platform === "win32" && "depends on how POSIX sockets buffer and reset",
};

/** Sends a request to a server that answers with `reply`. Resets the connection, and waits for the client to notice. */
async function resetAfter(t: TestContext, reply: string): Promise<Error | null> {
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { signal } = new AbortController();
  const opening = openRest({ host: "127.0.0.1", port, isTls: false }, "/", signal);
  const [peer] = (await once(server, "connection")) as [Socket];
  await once(peer, "data");
  peer.write(reply);
  const response = await opening;
  const socket = response.socket ?? (response as unknown as Socket);
  // `events.once` would add an error listener of its own.
  const closed = new Promise((resolve) => socket.ref().resume().once("close", resolve));
  peer.resetAndDestroy();
  await closed;
  return socket.errored;
}

test("a reset after a WebSocket upgrade is not an uncaught error", posixOnly, async (t) => {
  const reply =
    "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n";
  assert.match(String(await resetAfter(t, reply)), /ECONNRESET/);
});

test("a reset in the middle of a response is not an uncaught error", posixOnly, async (t) => {
  const reply = "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n";
  assert.match(String(await resetAfter(t, reply)), /ECONNRESET/);
});
