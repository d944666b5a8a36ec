import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, connect as dial, type Server, type Socket } from "node:net";
import { after, before, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as etcd from "@leaderlab/proto/etcd";
import { createGrpcListener } from "../grpc/grpc-listener.ts";
import { implement } from "../routing/handler.ts";
import { createRouter } from "../routing/router.ts";
import { flags, frameOf, frameTypes, preface, uint32 } from "./frames.ts";
import { encodeHeaders } from "./hpack-encoder.ts";

const clock = createVirtualClock();
/** Every client's socket, so that a failing test cannot keep the process alive. */
const sockets = new Set<Socket>();
let server: Server;
let port: number;

before(async () => {
  /** Answers with the requested number of bytes. */
  const kv = implement(etcd.kv, {
    Range: ({ limit }) => ({ kvs: [{ value: Buffer.alloc(Number(limit), 7) }] }),
  });
  const router = createRouter({ implementations: [kv], onFault: assert.ifError });
  const listener = createGrpcListener(router, { clock, maxConcurrentStreams: 2 });
  server = createServer(listener.accept).listen(0, "127.0.0.1");
  await once(server, "listening");
  port = (server.address() as { port: number }).port;
});
after(() => {
  for (const socket of sockets) socket.destroy();
  server.close();
});

const { headers, data, settings, windowUpdate, ping, goAway, reset, continuation } = frameTypes;
const none = Buffer.alloc(0);
const noSettings = frameOf({ type: settings, stream: 0 }, none);
const opening = Buffer.concat([preface, noSettings]);
const head = encodeHeaders({
  ":method": "POST",
  ":scheme": "http",
  ":path": "/etcdserverpb.KV/Range",
  "content-type": "application/grpc",
});
const headersOf = (stream: number, block = head) =>
  frameOf({ type: headers, flag: flags.endHeaders, stream }, block);
const request = (limit: number) => {
  const message = etcd.kv.methods.Range.encodeRequest({ limit });
  return Buffer.concat([Buffer.from([0]), uint32(message.length), message]);
};
const dataOf = (stream: number, limit = 0) =>
  frameOf({ type: data, flag: flags.endStream, stream }, request(limit));
const call = (stream: number, limit = 0) =>
  Buffer.concat([headersOf(stream), dataOf(stream, limit)]);
const set = (id: number, value: number) =>
  frameOf({ type: settings, stream: 0 }, Buffer.concat([Buffer.from([0, id]), uint32(value)]));

const pingOf = (fill: number) => frameOf({ type: ping, stream: 0 }, Buffer.alloc(8, fill));

interface Received {
  readonly type: number;
  readonly flag: number;
  readonly stream: number;
  readonly payload: Buffer;
}

/** A client that reads and writes raw frames. */
class RawClient {
  readonly socket: Socket;
  readonly frames: Received[] = [];
  #bytes = none;
  #wake = () => {};

  constructor(socket: Socket) {
    this.socket = socket;
    sockets.add(socket);
    socket.on("error", () => {});
    socket.on("data", (chunk: Buffer) => {
      this.#bytes = Buffer.concat([this.#bytes, chunk]);
      while (this.#bytes.length >= 9 && this.#bytes.length >= 9 + this.#bytes.readUIntBE(0, 3)) {
        const end = 9 + this.#bytes.readUIntBE(0, 3);
        const [type = 0, flag = 0] = this.#bytes.subarray(3, 5);
        const stream = this.#bytes.readUInt32BE(5);
        this.frames.push({ type, flag, stream, payload: this.#bytes.subarray(9, end) });
        this.#bytes = this.#bytes.subarray(end);
      }
      this.#wake();
    });
    socket.on("close", () => this.#wake());
  }

  static async open(...parts: readonly Buffer[]): Promise<RawClient> {
    const socket = dial({ port, host: "127.0.0.1", noDelay: true });
    const client = new RawClient(socket);
    await once(socket, "connect");
    socket.write(Buffer.concat(parts));
    return client;
  }

  /** Waits for a frame for which this is true. */
  async until(isIt: (frame: Received) => boolean): Promise<Received> {
    for (;;) {
      const found = this.frames.find(isIt);
      if (found !== undefined) return found;
      assert.ok(!this.socket.destroyed, "the connection ended");
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  /** The number of bytes received on a stream. */
  bytesOf(stream: number): number {
    return this.frames
      .filter((frame) => frame.type === data && frame.stream === stream)
      .reduce((sum, { payload }) => sum + payload.length, 0);
  }

  async ends(): Promise<number | undefined> {
    if (!this.socket.destroyed) await once(this.socket, "close");
    return this.frames.find(({ type }) => type === goAway)?.payload.readUInt32BE(4);
  }
}

const isTrailer = (stream: number) => (frame: Received) =>
  frame.type === headers && frame.stream === stream && (frame.flag & flags.endStream) !== 0;
/** All that was sent before it has been read when a ping is answered. */
const pinged = async (client: RawClient) => {
  const answers = client.frames.filter(({ type }) => type === ping).length;
  client.socket.write(pingOf(1));
  for (let seen = answers; seen === answers;) {
    await once(client.socket, "data");
    seen = client.frames.filter(({ type }) => type === ping).length;
  }
};

test("a client is served however its bytes are split, with padding, priorities and split headers", async () => {
  const padded = frameOf(
    { type: data, flag: flags.endStream | flags.padded, stream: 3 },
    Buffer.concat([Buffer.from([4]), request(0), Buffer.alloc(4)]),
  );
  const bytes = Buffer.concat([
    opening,
    frameOf({ type: settings, flag: flags.ack, stream: 0 }, none),
    frameOf(
      { type: headers, flag: flags.priority, stream: 1 },
      Buffer.concat([Buffer.alloc(5), head.subarray(0, 7)]),
    ),
    frameOf({ type: continuation, stream: 1 }, head.subarray(7, 20)),
    frameOf({ type: continuation, flag: flags.endHeaders, stream: 1 }, head.subarray(20)),
    dataOf(1),
    frameOf({ type: 99, stream: 0 }, Buffer.alloc(3)),
    headersOf(3),
    padded,
  ]);
  for (const size of [1, 7, 100, bytes.length]) {
    const client = await RawClient.open();
    for (let at = 0; at < bytes.length; at += size) {
      await new Promise((written) => client.socket.write(bytes.subarray(at, at + size), written));
    }
    await client.until(isTrailer(1));
    await client.until(isTrailer(3));
    client.socket.destroy();
  }
});

test("data waits for the windows of stream and connection, and continues when they grow", async () => {
  const client = await RawClient.open(opening, set(4, 10), call(1, 100_000));
  await pinged(client);
  assert.equal(client.bytesOf(1), 10);
  client.socket.write(set(4, 70_000));
  await client.until(() => client.bytesOf(1) === 65_535);
  await pinged(client);
  assert.equal(client.bytesOf(1), 65_535, "the window of the connection");
  client.socket.write(frameOf({ type: windowUpdate, stream: 0 }, uint32(1_000_000)));
  await client.until(() => client.bytesOf(1) === 70_000);
  client.socket.write(frameOf({ type: windowUpdate, stream: 1 }, uint32(1_000_000)));
  await client.until(isTrailer(1));
  assert.ok(client.bytesOf(1) > 100_000);
  assert.ok(client.frames.every(({ payload }) => payload.length <= 16_384));
  client.socket.destroy();
});

test("a large answer arrives completely when the client grants everything at once", async () => {
  const grant = frameOf({ type: windowUpdate, stream: 0 }, uint32(0x7fff_0000));
  const client = await RawClient.open(opening, set(4, 0x7fff_ffff), grant, call(1, 2_000_000));
  await client.until(isTrailer(1));
  assert.ok(client.bytesOf(1) > 2_000_000);
  client.socket.destroy();
});

test("a client that reduces its header table gets an update in the next headers, once", async () => {
  const client = await RawClient.open(opening, set(1, 4096), call(1), call(3));
  await client.until(isTrailer(3));
  client.socket.write(Buffer.concat([set(1, 100), set(1, 0), set(1, 4096), call(5), call(7)]));
  const blocks: Buffer[] = [];
  for (const stream of [1, 3, 5, 7]) {
    await client.until(isTrailer(stream));
    const all = client.frames.filter((frame) => frame.type === headers && frame.stream === stream);
    blocks.push(...all.map(({ payload }) => payload));
  }
  const [first = none, trailer = none] = blocks;
  const reported = Buffer.concat([Buffer.from([0x20]), first]);
  assert.deepEqual(blocks, [first, trailer, first, trailer, reported, trailer, first, trailer]);
});

test("calls beyond the limit are refused, and one that has ended makes room", async () => {
  const client = await RawClient.open(opening, headersOf(1), headersOf(3), headersOf(5));
  const refused = await client.until(({ type }) => type === reset);
  assert.deepEqual([refused.stream, refused.payload.readUInt32BE()], [5, 7]);
  client.socket.write(frameOf({ type: reset, stream: 1 }, uint32(8)));
  client.socket.write(call(7));
  await client.until(isTrailer(7));
  client.socket.destroy();
});

test("invalid headers reset their stream, and the connection continues", async () => {
  for (const wrong of [
    { ":method": "POST", ":nope": "x" },
    { "content-type": "application/grpc", ":method": "POST" },
    { ":method": "POST", Upper: "x" },
    { ":method": "POST", connection: "close" },
    { ":method": "POST", a: "line\nbreak" },
  ]) {
    const client = await RawClient.open(opening, headersOf(1, encodeHeaders(wrong)), call(3));
    const { stream, payload } = await client.until(({ type }) => type === reset);
    assert.deepEqual([stream, payload.readUInt32BE()], [1, 1], JSON.stringify(wrong));
    await client.until(isTrailer(3));
    client.socket.destroy();
  }
});

test("invalid frames end the connection without a reason, as in grpc-go", async () => {
  const invalid: Readonly<Record<string, readonly Buffer[]>> = {
    "another preface": [Buffer.from("PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n")],
    "a call before the settings": [preface, call(1)],
    "bytes for no stream": [opening, frameOf({ type: data, stream: 0 }, none)],
    "a frame that is too large": [
      opening,
      frameOf({ type: data, stream: 1 }, Buffer.alloc(16_385)),
    ],
    "settings of a wrong size": [opening, frameOf({ type: settings, stream: 0 }, Buffer.alloc(5))],
    "a window that is too large": [opening, set(4, 0x8000_0000)],
    "a window that does not grow": [opening, frameOf({ type: windowUpdate, stream: 0 }, uint32(0))],
    "a ping of a wrong size": [opening, frameOf({ type: ping, stream: 0 }, Buffer.alloc(7))],
    "a ping of a stream": [opening, frameOf({ type: ping, stream: 1 }, Buffer.alloc(8))],
    "headers that break off": [opening, frameOf({ type: headers, stream: 1 }, head), dataOf(1)],
    "a continuation of nothing": [opening, frameOf({ type: continuation, stream: 1 }, head)],
    "headers in no code": [opening, headersOf(1, Buffer.from([0x80]))],
    "more padding than bytes": [
      opening,
      headersOf(1),
      frameOf({ type: data, flag: flags.padded, stream: 1 }, Buffer.from([9, 0])),
    ],
  };
  for (const [what, parts] of Object.entries(invalid)) {
    const client = await RawClient.open(...parts);
    assert.equal(await client.ends(), undefined, what);
  }
});

test("an illegal stream id ends the connection with a reason, after a second in which nothing is sent", async () => {
  const before = "received an illegal stream id:";
  const block = (stream: number) => frameOf({ type: headers, flag: 0x45, stream }, head);
  for (const [wrong, reason] of [
    [headersOf(2), `${before} 2. headers frame: [FrameHeader HEADERS flags=END_HEADERS stream=2`],
    [
      block(1),
      `${before} 1. headers frame: [FrameHeader HEADERS flags=END_STREAM|END_HEADERS|0x40 stream=1`,
    ],
  ] as const) {
    const client = await RawClient.open(opening, headersOf(1), wrong, call(3), pingOf(1));
    const { payload } = await client.until(({ type }) => type === goAway);
    assert.deepEqual([payload.readUInt32BE(0), payload.readUInt32BE(4)], [1, 1]);
    assert.equal(payload.subarray(8).toString(), `${reason} len=${head.length}]`);
    await clock.advance(999);
    assert.ok(!client.socket.destroyed);
    await clock.advance(1);
    await client.ends();
    assert.equal(client.frames.at(-1)?.type, goAway);
  }
});

test("what grpc-go ignores is ignored: pushes, windows beyond the limit, frames for calls that never began", async () => {
  const client = await RawClient.open(
    opening,
    set(2, 2),
    set(5, 100),
    frameOf({ type: frameTypes.pushPromise, stream: 1 }, uint32(2)),
    frameOf({ type: windowUpdate, stream: 0 }, uint32(0x7fff_ffff)),
    frameOf({ type: windowUpdate, stream: 9 }, uint32(1)),
    frameOf({ type: data, stream: 9 }, Buffer.from("x")),
    frameOf({ type: reset, stream: 9 }, uint32(8)),
    call(1),
  );
  await client.until(isTrailer(1));
  client.socket.destroy();
});

test("headers may have almost 16 MiB", async () => {
  const long = encodeHeaders({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Range",
    "content-type": "application/grpc",
    "x-long": "x".repeat(2_000_000),
  });
  const parts = [frameOf({ type: headers, stream: 1 }, long.subarray(0, 16_384))];
  for (let at = 16_384; at < long.length; at += 16_384) {
    const flag = at + 16_384 >= long.length ? flags.endHeaders : 0;
    parts.push(frameOf({ type: continuation, flag, stream: 1 }, long.subarray(at, at + 16_384)));
  }
  const client = await RawClient.open(opening, ...parts, dataOf(1));
  await client.until(isTrailer(1));
  assert.ok(!client.frames.some(({ type }) => type === reset));
  client.socket.destroy();
});

test("a client whose responses had to wait is read again when the socket has accepted them", async () => {
  // A path that the server caches and repeats in its errors: a short request causes a long answer.
  const path = Buffer.from(`/${"x".repeat(2000)}/y`);
  const post = encodeHeaders({ ":method": "POST" });
  const type = encodeHeaders({ "content-type": "application/grpc" });
  const remembered = Buffer.concat([Buffer.from([0x44, 0x7f, 0xd4, 0x0e]), path]);
  const refused = Array.from({ length: 300 }, (_, at) => {
    const block = Buffer.concat([post, at === 0 ? remembered : Buffer.from([0x80 | 62]), type]);
    const flag = flags.endHeaders | flags.endStream;
    return frameOf({ type: headers, flag, stream: 2 * at + 1 }, block);
  });
  const client = await RawClient.open(opening, ...refused);
  await client.until(isTrailer(599));
  client.socket.write(call(601));
  await client.until(isTrailer(601));
  client.socket.destroy();
});

test("a client that sends nothing after connecting is cut after two minutes", async () => {
  const client = await RawClient.open(preface);
  await client.until(({ type }) => type === settings);
  await clock.advance(120_000);
  assert.equal(await client.ends(), undefined);
});

test("exceeding a window ends the connection, staying below it returns credit", async () => {
  const piece = (bytes: number) => frameOf({ type: data, stream: 1 }, Buffer.alloc(bytes));
  const many = Array.from({ length: 64 }, () => piece(16_384));
  // A stream without a method has no reader: its data is dropped and the credit returned.
  const unknown = headersOf(
    1,
    encodeHeaders({ ":method": "POST", ":path": "/a/b", "content-type": "application/grpc" }),
  );
  const client = await RawClient.open(opening, unknown, ...many, call(3));
  await client.until(isTrailer(3));
  assert.ok(client.frames.some(({ type, stream }) => type === windowUpdate && stream === 0));
  client.socket.destroy();
});
