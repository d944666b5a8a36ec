import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { type Peer, type RelayHarness, startRelayHarness } from "./testing/relay-harness.ts";

/** An open connection: both ends of it. */
async function connected(bench: RelayHarness): Promise<{ client: Peer; server: Peer }> {
  const [server, client] = await Promise.all([bench.accepted(), bench.open()]);
  await bench.settled();
  return { client, server };
}

test("bytes pass in both directions, and the end of one side leaves the other open", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  client.socket.end("ping");
  await server.bytes(4);
  await server.ended;
  server.socket.end("pong");
  assert.equal(await client.closed, "end");
  assert.deepEqual([server.received, client.received], ["ping", "pong"]);
});

test("a reset on one side is a reset on the other", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  server.socket.resetAndDestroy();
  assert.equal(await client.closed, "ECONNRESET");
});

test("without a server behind the relay a connection is reset; while it is shut, refused", async () => {
  await using bench = await startRelayHarness();
  const { client } = await connected(bench);
  bench.relay.shut();
  const refused = connect(bench.relay.address);
  const [error] = await once(refused, "error");
  assert.equal(error.code, "ECONNREFUSED");
  assert.equal(client.socket.closed, false);
  await bench.relay.open();
  await connected(bench);
});

test("a blackhole keeps connections open and passes nothing; when undone, everything arrives", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "blackhole" });
  client.socket.write("from the client");
  server.socket.end("from the server");
  await bench.settled();
  await bench.clock.advance(3_600_000);
  assert.deepEqual([server.received, client.received, client.hasEnded], ["", "", false]);
  await undo();
  await Promise.all([server.bytes(15), client.bytes(15)]);
  await client.ended;
});

test("corruption changes one byte of a chunk, and only while it is active", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "corrupt", rate: 1, direction: "toServer" });
  client.socket.write("aaaaaaaa");
  server.socket.write("bbbb");
  await Promise.all([server.bytes(8), client.bytes(4)]);
  await undo();
  client.socket.write("cccc");
  await server.bytes(12);
  const [changed, later] = [server.received.slice(0, 8), server.received.slice(8)];
  assert.equal([...changed].filter((char) => char !== "a").length, 1, changed);
  assert.deepEqual([later, client.received], ["cccc", "bbbb"]);
});

test("a new connection through a blackhole is accepted and hangs; when undone, it succeeds", async () => {
  await using bench = await startRelayHarness();
  const undo = bench.inject({ kind: "blackhole" });
  const client = await bench.open();
  client.socket.write("hello");
  await bench.settled();
  assert.deepEqual([bench.acceptedCount, client.socket.closed], [0, false]);
  const accepted = bench.accepted();
  await undo();
  const server = await accepted;
  await server.bytes(5);
});

test("a reset behind a blackhole reaches the other side only when the blackhole is gone", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "blackhole" });
  server.socket.resetAndDestroy();
  await bench.settled();
  assert.equal(client.socket.closed, false);
  await undo();
  assert.equal(await client.closed, "ECONNRESET");
});

test("a blackhole in one direction lets the other direction pass", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  bench.inject({ kind: "blackhole", direction: "toServer" });
  client.socket.write("lost for now");
  server.socket.write("passes");
  await client.bytes(6);
  await bench.settled();
  assert.equal(server.received, "");
});

test(
  "reset cuts open connections on both sides, and each new one, until it is undone",
  posixOnly,
  async () => {
    await using bench = await startRelayHarness();
    const { client, server } = await connected(bench);
    const undo = bench.inject({ kind: "reset" });
    assert.deepEqual(await Promise.all([client.closed, server.closed]), [
      "ECONNRESET",
      "ECONNRESET",
    ]);
    assert.equal(await bench.dial().closed, "ECONNRESET");
    await undo();
    await connected(bench);
  },
);

test("latency delays each chunk, and keeps their order", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  bench.inject({ kind: "latency", latencyMs: 100, direction: "toServer" });
  client.socket.write("a");
  await bench.settled();
  await bench.clock.advance(60);
  client.socket.end("b");
  await bench.settled();
  await bench.clock.advance(39);
  await bench.settled();
  assert.equal(server.received, "");
  await bench.clock.advance(1);
  await server.bytes(1);
  assert.equal(server.received, "a");
  await bench.clock.advance(60);
  await server.bytes(2);
  await server.ended;
});

test("what waits in a slow link passes at once when that is undone, and never later because of a second fault", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "latency", latencyMs: 1000 });
  client.socket.write("a");
  await bench.settled();
  await bench.clock.advance(900);
  bench.inject({ kind: "latency", latencyMs: 50 });
  await bench.clock.advance(100);
  await server.bytes(1);
  client.socket.write("b");
  await bench.settled();
  await undo();
  await bench.clock.advance(50);
  await server.bytes(2);
});

test("limited bandwidth passes this many bytes a second", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  bench.inject({ kind: "bandwidth", bytesPerSecond: 100 });
  for (const part of ["0123456789", "abcdefghij"]) {
    client.socket.write(part);
    await bench.settled();
  }
  await bench.clock.advance(100);
  await server.bytes(10);
  await bench.clock.advance(99);
  await bench.settled();
  assert.equal(server.received, "0123456789");
  await bench.clock.advance(1);
  await server.bytes(20);
});

test("a slow close keeps a finished connection open for a while", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  bench.inject({ kind: "slowClose", delayMs: 500 });
  server.socket.end("bye");
  await client.bytes(3);
  await bench.settled();
  await bench.clock.advance(499);
  await bench.settled();
  assert.equal(client.hasEnded, false);
  await bench.clock.advance(1);
  await client.ended;
});

test("a half-open connection is closed for the server, silent for the client, and reset when healed", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "halfOpen" });
  await server.ended;
  client.socket.write("ping");
  const fresh = await connected(bench);
  bench.inject({ kind: "latency", latencyMs: 0 });
  fresh.client.socket.write("new");
  await fresh.server.bytes(3);
  await bench.settled();
  assert.deepEqual([server.received, client.hasEnded, client.socket.closed], ["", false, false]);
  await undo();
  assert.equal(await client.closed, "ECONNRESET");
  assert.equal(fresh.client.socket.closed, false);
});

test("a partitioned link slows the sender down: its buffer is limited, and nothing is lost", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  const undo = bench.inject({ kind: "blackhole" });
  const bytes = 64 * 1024 * 1024;
  client.socket.end(Buffer.alloc(bytes));
  await bench.settled();
  assert.ok(client.socket.writableLength > 0, "the sender's own buffer keeps the rest");
  await undo();
  await server.bytes(bytes);
});

test("a receiver that does not read slows the sender down, even without a fault", async () => {
  await using bench = await startRelayHarness();
  const { client, server } = await connected(bench);
  server.socket.pause();
  const bytes = 64 * 1024 * 1024;
  client.socket.end(Buffer.alloc(bytes));
  await bench.settled();
  assert.ok(client.socket.writableLength > 0);
  server.socket.resume();
  await server.bytes(bytes);
});

test("a toxic that needs message contents is refused on a link that cannot read them", async () => {
  await using bench = await startRelayHarness();
  assert.throws(() => bench.inject({ kind: "dropWatchEvents" }), {
    name: "FaultError",
    message: /cannot read messages/,
  });
});

test(
  "a relay counts its connections and bytes, and resets both sides when it stops",
  posixOnly,
  async () => {
    await using bench = await startRelayHarness();
    bench.inject({ kind: "slowClose", delayMs: 0 });
    const { client, server } = await connected(bench);
    client.socket.write("abc");
    server.socket.write("de");
    await Promise.all([server.bytes(3), client.bytes(2)]);
    await bench.relay.open();
    assert.deepEqual([bench.relay.connections, bench.relay.traffic], [1, 5]);
    await bench.relay.stop();
    assert.deepEqual([await client.closed, await server.closed], ["ECONNRESET", "ECONNRESET"]);
    assert.equal(bench.relay.connections, 0);
  },
);
