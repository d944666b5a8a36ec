import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createGateCounters } from "./proxy-counters.ts";
import { defaultGateTimings, RoutedConnection } from "./routed-connection.ts";

const host = "127.0.0.1";

/** Listens on a free port. `accepted` resolves to the first connection, which is paused. */
async function listen(t: TestContext) {
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }).listen(0, host);
  t.after(() => server.close());
  await once(server, "listening");
  const accepted = new Promise<Socket>((resolve) => {
    server.once("connection", (socket) => {
      t.after(() => socket.destroy());
      resolve(socket);
    });
  });
  return { address: { host, port: (server.address() as AddressInfo).port }, accepted };
}

/** Connects a client to a `RoutedConnection` that has not dialed yet. */
async function acceptClient(t: TestContext) {
  const gate = await listen(t);
  const client = connect({ ...gate.address, localAddress: host }).on("error", () => {});
  t.after(() => client.destroy());
  const [clientSide] = await Promise.all([gate.accepted, once(client, "connect")]);
  const [clock, counters] = [createVirtualClock(), createGateCounters()];
  const closes = new EventTarget();
  const closed = once(closes, "close");
  const connection = new RoutedConnection({
    client: clientSide,
    clock,
    counters,
    timings: defaultGateTimings,
    onClose: () => closes.dispatchEvent(new Event("close")),
  });
  t.after(() => connection.reset());
  return { client, clientSide, clock, counters, connection, closed };
}

/** Like `acceptClient`, but the connection has dialed a leader too. It does not forward yet. */
async function dialLeader(t: TestContext) {
  const [accepted, server] = [await acceptClient(t), await listen(t)];
  assert.equal(await accepted.connection.dial(server.address), true);
  return { ...accepted, leader: (await server.accepted).on("error", () => {}) };
}

/** Discards what a socket receives, and resolves when its peer has ended or reset the connection. */
const awaitDisconnect = (socket: Socket) =>
  new Promise((resolve) => socket.once("end", resolve).once("close", resolve).resume());

async function readToEnd(socket: Socket): Promise<string> {
  let text = "";
  for await (const bytes of socket.iterator({ destroyOnReturn: false })) text += bytes;
  return text;
}

test("a leader whose port is closed fails the dial at once, and the client can still be told why", async (t) => {
  const { client, clock, connection, closed } = await acceptClient(t);
  // The client has bound this port and does not listen, so nothing else is given it meanwhile.
  assert.equal(await connection.dial({ host, port: client.localPort as number }), false);
  assert.deepEqual([connection.upstreamAddress, clock.pending], [undefined, 0]);
  connection.refuse("unreachable");
  client.write("GET /v1/state HTTP/1.1\r\n\r\n");
  assert.match(await readToEnd(client), /^HTTP\/1\.1 503 .*the leader cannot be reached/s);
  await closed;
  assert.equal(clock.pending, 0);
});

test("a dial fails if the connection is reset meanwhile, and leaves no timer", async (t) => {
  const [{ clock, connection }, server] = [await acceptClient(t), await listen(t)];
  const dialing = connection.dial(server.address);
  connection.reset();
  assert.deepEqual([await dialing, clock.pending], [false, 0]);
});

test("a client is disconnected if the leader resets the connection before forwarding starts", async (t) => {
  const { mock } = t.mock.method(Socket.prototype, "connect");
  const { client, connection, leader, closed } = await dialLeader(t);
  const upstream = mock.calls.at(-1)?.this as Socket;
  leader.resetAndDestroy();
  await new Promise((resolve) => upstream.once("close", resolve));
  connection.startForwarding();
  assert.equal(connection.isClosed, true);
  await Promise.all([awaitDisconnect(client), closed]);
});

test("a client sees the end of a connection that the leader closes before forwarding starts", async (t) => {
  const { mock } = t.mock.method(Socket.prototype, "connect");
  const { clientSide, connection, leader } = await dialLeader(t);
  const upstream = mock.calls.at(-1)?.this as Socket;
  leader.end();
  await once(upstream, "end");
  connection.startForwarding();
  assert.equal(clientSide.writableEnded, true);
});

test("a reset by the client or the leader disconnects the other, and leaves no timer", async (t) => {
  for (const [resetting, other] of [
    ["client", "leader"],
    ["leader", "client"],
  ] as const) {
    const route = await dialLeader(t);
    route.connection.startForwarding();
    route[resetting].resetAndDestroy();
    await Promise.all([awaitDisconnect(route[other]), route.closed]);
    assert.equal(route.clock.pending, 0, `reset by the ${resetting}`);
  }
});

test("a client that has ended its request still gets the whole response, and both are counted", async (t) => {
  const { client, leader, clock, counters, connection, closed } = await dialLeader(t);
  connection.startForwarding();
  client.end("request");
  assert.equal(await readToEnd(leader), "request");
  leader.end("the response");
  assert.equal(await readToEnd(client), "the response");
  await closed;
  assert.deepEqual([counters.bytesToLeader, counters.bytesToClients, clock.pending], [7, 12, 0]);
});

test("a refusal closes the connection to the leader at once, and a silent client's after a timeout", async (t) => {
  const { clientSide, leader, clock, connection, closed } = await dialLeader(t);
  connection.refuse("noLeader");
  assert.equal(await readToEnd(leader), "");
  await clock.advance(defaultGateTimings.refusalTimeoutMs - 1);
  assert.equal(clientSide.destroyed, false);
  await clock.advance(1);
  assert.equal(clientSide.destroyed, true);
  await closed;
});
