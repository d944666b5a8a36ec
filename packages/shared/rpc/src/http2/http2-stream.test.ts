import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import {
  bodyFrames,
  clientPreface,
  FrameClient,
  type FrameName,
  frame,
  headersFrame,
  settingFrame,
  word,
} from "../testing/frame-client.ts";
import { encodeHeaders } from "./hpack-encoder.ts";
import { Http2Connection, type Http2ConnectionOptions } from "./http2-connection.ts";
import type { Http2Stream } from "./http2-stream.ts";

const post = { ":method": "POST" };
const ok = { ":status": 200 };
const zeros = (length: number) => Buffer.alloc(length);
const body = (id: number, text: string, isLast = false) =>
  bodyFrames(id, Buffer.from(text), isLast);
const grant = (id: number, bytes: number) => frame("WINDOW_UPDATE", id, word(bytes));
const cancel = (id: number) => frame("RST_STREAM", id, word(8));
const leavePing = "0106010800030309";
const pong = (hex: string) => frame("PING", 0, Buffer.from(hex, "hex"), 1);

/** A connection with windows of 100 bytes, whose streams the test reads and answers. */
async function connect(options: Partial<Http2ConnectionOptions> = {}, opening = clientPreface) {
  const [clock, client] = [createVirtualClock(), new FrameClient()];
  const streams = new Map<number, Http2Stream>();
  const events: string[] = [];
  const connection = new Http2Connection(client.socket, {
    windowBytes: 100,
    maxHeaderBytes: 1000,
    clock,
    onCall(stream) {
      streams.set(stream.id, stream);
      stream.onClose(() => events.push(`${stream.id} closed`));
    },
    onPing() {},
    onSend() {},
    onClose: () => events.push("connection closed"),
    ...options,
  });
  const greeting = await client.send(opening);
  const open = async (id: number, isLast = false) => {
    await client.send(headersFrame(id, post, isLast));
    return streams.get(id) ?? assert.fail(`stream ${id} was not opened`);
  };
  const read = (stream: Http2Stream) =>
    stream.read({ data: (chunk) => events.push(`${chunk}`), end: () => events.push("end") });
  return { clock, client, connection, events, greeting, streams, open, read };
}

test("a server announces its limits, and enlarges the connection's window only beyond the default", async () => {
  const greet = async (options: Partial<Http2ConnectionOptions>) =>
    (await connect(options)).greeting;
  assert.deepEqual(await greet({ windowBytes: 65_535 }), [
    "SETTINGS 5=16384 4=65535",
    "SETTINGS ACK",
  ]);
  assert.deepEqual(await greet({ windowBytes: 65_536, maxConcurrentStreams: 7 }), [
    "SETTINGS 5=16384 3=7 4=65536",
    "WINDOW_UPDATE +1",
    "SETTINGS ACK",
  ]);
});

test("pings and settings are acknowledged, acknowledgements are not", async () => {
  const { client, connection } = await connect();
  assert.deepEqual(await client.send(frame("PING", 0, Buffer.from("abcdefgh"))), [
    "PING ACK 6162636465666768",
  ]);
  assert.deepEqual(await client.send(frame("SETTINGS", 0, zeros(0), 1), pong(leavePing)), []);
  connection.ping();
  assert.deepEqual(await client.send(), ["PING 0000000000000000"]);
});

test("each frame type has the sizes and the streams of RFC 9113", async () => {
  const survives = async (name: FrameName, id: number, size: number, flag = 0) => {
    const { client } = await connect();
    await client.send(frame(name, id, Buffer.alloc(size, 1), flag));
    return !client.socket.destroyed;
  };
  const sizes = [0, 1, 3, 4, 5, 6, 7, 8, 9];
  for (const [name, id, allowed] of [
    ["DATA", 1, sizes],
    ["PRIORITY", 1, [5]],
    ["RST_STREAM", 1, [4]],
    ["SETTINGS", 0, [0, 6]],
    ["PUSH_PROMISE", 1, [4, 5, 6, 7, 8, 9]],
    ["PING", 0, [8]],
    ["GOAWAY", 0, [8, 9]],
    ["WINDOW_UPDATE", 0, [4]],
  ] as const) {
    const accepted: number[] = [];
    for (const size of sizes) if (await survives(name, id, size)) accepted.push(size);
    assert.deepEqual(accepted, allowed, name);
    assert.equal(await survives(name, 1 - id, allowed[0] ?? 0), name === "WINDOW_UPDATE", name);
  }
  assert.equal(await survives("HEADERS", 1, 0), true);
  assert.equal(await survives("HEADERS", 0, 0), false);
  assert.equal(await survives("HEADERS", 1, 5, 32), true, "only a priority");
  assert.equal(await survives("HEADERS", 1, 4, 32), false, "a truncated priority");
  assert.equal(await survives("DATA", 1, 2, 8), true, "only padding");
  assert.equal(await survives("DATA", 1, 1, 8), false, "truncated padding");
  assert.equal(await survives("DATA", 1, 0, 8), false, "no length of the padding");
  assert.equal(await survives("SETTINGS", 0, 6, 1), false, "an acknowledgement with a payload");
});

test("stream ids use all 31 bits, and the reserved bit is ignored", async () => {
  const { client, streams } = await connect();
  await client.send(headersFrame(0xf234_5679, post, true));
  streams.get(0x7234_5679)?.sendHeaders(ok, true);
  assert.deepEqual(await client.send(), [`HEADERS ${0x7234_5679} END :status=200`]);
});

test("data waits for a reader and while the stream is paused, and its end is reported once, after it", async () => {
  const { client, events, open, read } = await connect();
  const stream = await open(1);
  await client.send(body(1, "a"));
  read(stream);
  await client.send(body(1, "b"), body(1, ""));
  stream.pause();
  await client.send(body(1, "c"), body(1, "d", true));
  assert.deepEqual([events, stream.isPaused], [["a", "b"], true]);
  stream.resume();
  read(stream);
  assert.deepEqual([events, stream.isPaused], [["a", "b", "c", "d", "end"], false]);
});

test("the end of a request without a body waits for its reader", async () => {
  const { events, open, read } = await connect();
  read(await open(1, true));
  assert.deepEqual(events, ["end"]);
});

test("credit is returned when half a window was read, and counts padding", async () => {
  const { client, open, read } = await connect();
  read(await open(1));
  const both = ["WINDOW_UPDATE +50", "WINDOW_UPDATE 1 +50"];
  for (let round = 0; round < 3; round += 1) {
    assert.deepEqual(await client.send(bodyFrames(1, zeros(49))), []);
    assert.deepEqual(await client.send(frame("DATA", 1, zeros(1), 8)), both);
  }
  assert.deepEqual(await client.send(bodyFrames(1, zeros(50), true)), ["WINDOW_UPDATE +50"]);
});

test("unread data returns its credit when it is discarded, or its stream is reset", async () => {
  const { client, events, open, read } = await connect();
  const stream = await open(1);
  read(stream);
  stream.pause();
  assert.deepEqual(await client.send(bodyFrames(1, zeros(100))), []);
  stream.discard();
  assert.deepEqual(await client.send(), ["WINDOW_UPDATE +100", "WINDOW_UPDATE 1 +100"]);
  assert.equal((await client.send(bodyFrames(1, zeros(50)))).length, 2);
  (await open(3)).discard();
  assert.equal((await client.send(bodyFrames(3, zeros(50)))).length, 2, "without a reader");
  await open(5);
  await client.send(bodyFrames(5, zeros(30)), bodyFrames(5, zeros(30)));
  assert.deepEqual(await client.send(cancel(5)), ["WINDOW_UPDATE +60"]);
  assert.deepEqual(events, ["5 closed"]);
  await open(7);
  await client.send(body(7, "x"), cancel(7));
  assert.deepEqual(await client.send(body(9, "x")), ["WINDOW_UPDATE +2"]);
});

test("a byte beyond the connection's window ends it, one beyond a stream's window resets the stream", async () => {
  const flooded = await connect();
  await flooded.open(1);
  await flooded.client.send(bodyFrames(1, zeros(101)));
  assert.deepEqual(flooded.events, ["1 closed", "connection closed"]);

  const { client, open, read } = await connect();
  const stream = await open(1);
  read(stream);
  await client.send(bodyFrames(1, zeros(40)));
  stream.pause();
  assert.deepEqual(await client.send(body(9, "x")), ["WINDOW_UPDATE +41"]);
  assert.deepEqual(await client.send(bodyFrames(1, zeros(60)), body(9, "")), []);
  assert.deepEqual(await client.send(body(1, "x")), [
    "WINDOW_UPDATE +1",
    "RST_STREAM 1 code=3",
    "WINDOW_UPDATE +60",
  ]);
});

test("data after its end, a window that does not grow and invalid trailers reset a stream", async () => {
  for (const [wrong, code] of [
    [Buffer.concat([body(1, "", true), body(1, "")]), 5],
    [grant(1, 0), 1],
    [headersFrame(1, { Upper: "x" }), 1],
  ] as const) {
    const { client, events, open } = await connect();
    await open(1);
    assert.deepEqual(await client.send(wrong), [`RST_STREAM 1 code=${code}`]);
    assert.deepEqual(events, ["1 closed"]);
  }
});

test("a header list above the limit resets its stream, and an endless block closes the connection", async () => {
  const { client } = await connect({ maxHeaderBytes: 100 });
  const long = headersFrame(1, { ...post, a: "x".repeat(30), b: "x".repeat(30) });
  assert.deepEqual(await client.send(long), ["RST_STREAM 1 code=6"]);
  const empty = frame("CONTINUATION", 3, zeros(0));
  await client.send(frame("HEADERS", 3, zeros(0)), ...Array.from({ length: 99 }, () => empty));
  assert.equal(client.socket.destroyed, false);
  await client.send(empty);
  assert.equal(client.socket.destroyed, true);
});

test("a repeated header keeps all its values, and a repeated pseudo-header is invalid", async () => {
  const seen: unknown[] = [];
  const { client } = await connect({ onCall: (_stream, headers, raw) => seen.push(headers, raw) });
  const twice = frame("HEADERS", 3, Buffer.concat([encodeHeaders(post), encodeHeaders(post)]), 4);
  assert.deepEqual(await client.send(headersFrame(1, { a: ["1", "2"] }), twice), [
    "RST_STREAM 3 code=1",
  ]);
  assert.deepEqual(seen, [{ a: "1" }, ["a", "1", "a", "2"]]);
});

test("a client that is still sending after the response is asked to stop, unless it ends at once", async () => {
  const { client, events, open, read } = await connect();
  const [ended, sending, ending] = [await open(1, true), await open(3), await open(5)];
  ended.sendHeaders(ok, true);
  assert.deepEqual(events, ["1 closed"]);
  read(ending);
  sending.sendUnary(ok, Buffer.from("hi"), { done: "1" });
  ending.sendHeaders(ok, true);
  for (const stream of [ended, sending]) {
    stream.sendHeaders(ok, false);
    assert.equal(stream.data(zeros(20_000)), true);
    stream.sendUnary(ok, zeros(1), {});
    stream.trailers({});
  }
  ended.reset(8);
  assert.deepEqual(await client.send(body(5, "", true)), [
    "HEADERS 1 END :status=200",
    "HEADERS 3 :status=200",
    "DATA 3 2 bytes",
    "HEADERS 3 END done=1",
    "HEADERS 5 END :status=200",
    "RST_STREAM 3 code=0",
  ]);
  assert.deepEqual(events, ["1 closed", "5 closed", "3 closed"]);
});

test("a writer is asked to wait from 16 KiB of unsent data, until less is left or the stream ends", async () => {
  const { client, events, open } = await connect();
  await client.send(settingFrame(4, 0));
  const stream = await open(1);
  const wait = () => void stream.drained().then(() => events.push("drained"));
  assert.equal(stream.data(zeros(16_383)), true);
  await stream.drained();
  assert.equal(stream.data(zeros(1)), false);
  wait();
  stream.trailers({ done: "1" });
  assert.deepEqual([await client.send(), events], [[], []]);
  assert.deepEqual([await client.send(grant(1, 1)), events], [["DATA 1 1 bytes"], ["drained"]]);
  assert.equal(stream.data(zeros(1)), false);
  wait();
  await client.send(cancel(1));
  assert.deepEqual(events, ["drained", "1 closed", "drained"]);
  await stream.drained();
});

test("a change of the initial window applies to open streams, also below zero", async () => {
  const { client, open } = await connect();
  await client.send(settingFrame(4, 10));
  (await open(1, true)).sendUnary(ok, zeros(30), { done: "1" });
  assert.deepEqual(await client.send(), ["HEADERS 1 :status=200", "DATA 1 10 bytes"]);
  assert.deepEqual(await client.send(settingFrame(4, 5), grant(1, 5)), ["SETTINGS ACK"]);
  assert.deepEqual(await client.send(settingFrame(4, 25)), [
    "SETTINGS ACK",
    "DATA 1 20 bytes",
    "HEADERS 1 END done=1",
  ]);
});

test("streams that wait for the connection's window take turns", async () => {
  const { client, open } = await connect();
  await client.send(settingFrame(4, 100_000));
  const [first, second, third] = [await open(1), await open(3), await open(5)];
  for (const stream of [first, second, third]) stream.data(zeros(70_000));
  await client.send(cancel(3));
  assert.equal(client.receivedBody(1).length, 65_535);
  const sent: string[] = [];
  for (let count = 0; count < 3; count += 1) sent.push(...(await client.send(grant(0, 1))));
  assert.deepEqual(sent, ["DATA 1 1 bytes", "DATA 5 1 bytes", "DATA 1 1 bytes"]);
});

test("headers that exceed a frame continue in further frames", async () => {
  const { client, open } = await connect();
  const long = "x".repeat(20_000);
  (await open(1, true)).sendUnary(ok, zeros(2), { long });
  assert.deepEqual(await client.send(), [
    "HEADERS 1 :status=200",
    "DATA 1 2 bytes",
    "HEADERS 1 END 16384 bytes",
    `CONTINUATION 1 long=${long}`,
  ]);
  // The name and the two lengths take 7 bytes.
  const fitting = "x".repeat(16_384 - 7);
  (await open(3, true)).sendHeaders({ a: fitting }, true);
  assert.deepEqual(await client.send(), [`HEADERS 3 END a=${fitting}`]);
});

test("a client that leaves more than 256 KiB unread is not read until it catches up", async () => {
  const { client, connection } = await connect();
  const ping = frame("PING", 0, zeros(8));
  client.socket.setFull(true);
  connection.writer.write(zeros(256 * 1024 - ping.length));
  client.socket.arrive(ping);
  assert.equal(client.socket.isPaused(), false);
  client.socket.arrive(ping);
  assert.equal(client.socket.isPaused(), true);
  connection.writer.flush();
  client.socket.setFull(false);
  await new Promise(setImmediate);
  assert.equal(client.socket.isPaused(), false);
});

test("a call is alone only if its packet has frames of no other stream", async () => {
  const alone: boolean[] = [];
  const { client } = await connect({ onCall: (stream) => alone.push(stream.isOnlyStreamInRead) });
  await client.send(frame("PING", 0, zeros(8)), headersFrame(1, post));
  await client.send(headersFrame(3, post), headersFrame(5, post));
  await client.send(headersFrame(7, post));
  assert.deepEqual(alone, [true, false, false, true]);
});

test("a drain takes two GOAWAYs with a ping between them, and serves the calls made before the second", async () => {
  const { client, connection, streams, open } = await connect();
  connection.drain();
  assert.deepEqual(await client.send(), [
    "GOAWAY last=2147483647 code=0 graceful_stop",
    `PING ${leavePing}`,
  ]);
  const late = await open(1, true);
  assert.deepEqual(await client.send(pong("0000000000000000")), []);
  assert.deepEqual(await client.send(pong(leavePing), pong(leavePing), headersFrame(3, post)), [
    "GOAWAY last=1 code=0 graceful_stop",
  ]);
  assert.deepEqual([[...streams.keys()], client.socket.writableEnded], [[1], false]);
  late.sendHeaders(ok, true);
  assert.deepEqual(await client.send(), ["HEADERS 1 END :status=200"]);
  assert.equal(client.socket.writableEnded, true);

  const idle = await connect();
  idle.connection.drain();
  await idle.client.send(pong(leavePing));
  assert.equal(idle.client.socket.writableEnded, true);
});

test("after an error's GOAWAY nothing is sent or begun, and a drain closes at once", async () => {
  const { client, clock, connection, events, streams, open } = await connect();
  const stream = await open(1, true);
  connection.closeWithError(11, "first");
  connection.closeWithError(1, "second");
  stream.sendHeaders(ok, true);
  assert.deepEqual(await client.send(headersFrame(3, post)), ["GOAWAY last=1 code=11 first"]);
  assert.deepEqual([streams.size, client.socket.writableEnded], [1, false]);
  connection.drain();
  await client.send();
  assert.deepEqual([events, clock.pending], [["1 closed", "connection closed"], 0]);
});

test("a socket that ends, fails or closes ends its streams and leaves no timer", async () => {
  for (const how of ["ends", "fails", "closes"]) {
    const { client, clock, events, open } = await connect();
    await open(1);
    await client.send(frame("PING", 0, Buffer.from("02041010090e0707", "hex")));
    if (how === "ends") client.socket.push(null);
    else client.socket.destroy(how === "fails" ? new Error("reset") : undefined);
    await client.send();
    assert.deepEqual([events, clock.pending], [["1 closed", "connection closed"], 0], how);
  }
});

test("only a client without settings is cut after two minutes", async () => {
  const [greeted, silent] = [await connect(), await connect({}, clientPreface.subarray(0, 24))];
  await silent.clock.advance(119_999);
  assert.deepEqual(silent.events, []);
  await silent.clock.advance(1);
  await greeted.clock.advance(120_000);
  assert.deepEqual([silent.events, greeted.events], [["connection closed"], []]);
});
