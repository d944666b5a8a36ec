import assert from "node:assert/strict";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { flushEventLoop, MemorySocket } from "../testing/memory-socket.ts";
import { createHttpListener, type UpgradeHandler } from "./http-listener.ts";
import { LineResponse } from "./line-response.ts";
import { createWebSocketGateway, type WebSocketOptions } from "./web-socket-gateway.ts";

type Handle = WebSocketOptions["handle"];

/** Sends a request to an HTTP listener over a connection in memory, and waits for the first reply or the end. */
async function request(lines: readonly string[], handle: Handle, upgrade?: UpgradeHandler) {
  const socket = new MemorySocket();
  const faults: unknown[] = [];
  createHttpListener(handle, (error) => faults.push(error), upgrade).accept(
    socket as unknown as Socket,
  );
  socket.arrive(Buffer.from(`${lines.join("\r\n")}\r\n\r\n`));
  let reply = "";
  while (reply === "" && !socket.destroyed) {
    await flushEventLoop();
    reply = socket.takeWritten().toString();
  }
  return { socket, faults, reply };
}

/** A short frame of a client, masked with zeros (RFC 6455, section 5.2). */
const frame = (opcode: number, text = "") =>
  Buffer.concat([Buffer.from([0x80 | opcode, 0x80 | text.length, 0, 0, 0, 0]), Buffer.from(text)]);
const [textCode, pingCode, pongCode] = [1, 9, 10];

async function open(
  target: string,
  headers: readonly string[] = [],
  options: Partial<WebSocketOptions> = {},
) {
  const clock = createVirtualClock();
  const served: [IncomingMessage, ServerResponse][] = [];
  const gateway = createWebSocketGateway({
    handle: (...exchange) => void served.push(exchange),
    forwardedHeaders: ["origin", "macaroon", "authorization"],
    protocolHeaders: ["macaroon"],
    requestStreams: [/^\/stream$/],
    pingIntervalMs: 0,
    pongWaitMs: 5,
    pingContent: "there?",
    setTimer: clock.setTimer,
    ...options,
  });
  const handshake = [
    `GET ${target} HTTP/1.1`,
    "Connection: Upgrade",
    "Upgrade: WebSocket",
    "Sec-WebSocket-Version: 13",
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
  ];
  const { socket, reply } = await request(
    [...handshake, ...headers],
    () => assert.fail("not HTTP"),
    gateway,
  );
  const [inner, response] = served[0] ?? assert.fail(reply);
  /** Sends frames, and returns those of the server as `opcode payload`. */
  const exchange = async (...frames: readonly Buffer[]) => {
    if (frames.length > 0) socket.arrive(...frames);
    await flushEventLoop();
    const received: string[] = [];
    for (let bytes = socket.takeWritten(); bytes.length > 0;) {
      const end = 2 + bytes.readUInt8(1);
      received.push(`${bytes.readUInt8(0) & 15} ${bytes.subarray(2, end)}`);
      bytes = bytes.subarray(end);
    }
    return received;
  };
  return { clock, socket, reply, inner, response, exchange };
}

test("each line of the response is a text message, and its end closes the connection", async () => {
  const { reply, response, socket, exchange } = await open("/any", [
    "Sec-WebSocket-Extensions: permessage-deflate",
  ]);
  assert.match(
    reply,
    /^HTTP\/1.1 101 .*Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK\+xOo=\r\n\r\n$/s,
  );
  assert.equal(response.headersSent, false);
  response.writeHead(200).write("one\n\ntw");
  assert.deepEqual(
    [await exchange(), response.headersSent, socket.writableEnded],
    [["1 one"], true, false],
  );
  response.end("o\nthree");
  assert.deepEqual([await exchange(), socket.writableEnded], [["1 two", "1 three"], true]);
});

test("the method is the product's, otherwise the one in the URL, otherwise GET", async () => {
  const methodOf = async (target: string, options = {}) =>
    (await open(target, [], options)).inner.method;
  assert.equal(await methodOf("/a?method=PUT", { method: "POST" }), "POST");
  assert.equal(await methodOf("/a?method=PUT"), "PUT");
  assert.equal(await methodOf("/a?method="), "GET");
  assert.equal(await methodOf("/a"), "GET");
});

test("only the listed headers are forwarded, and one sent as a protocol replaces its namesake", async () => {
  const sent = ["Origin: macaroon", "Macaroon: 01", "Authorization: old", "Cookie: c"];
  const forwarded = async (protocol: string, options = {}) => {
    const { inner, reply } = await open(
      "/a",
      [...sent, `Sec-WebSocket-Protocol: ${protocol}`],
      options,
    );
    return [inner.rawHeaders.join(" "), /Protocol: (.*)/.exec(reply)?.[1]];
  };
  const unchanged = ["origin macaroon macaroon 01 authorization old", undefined];
  assert.deepEqual(await forwarded("other", { takesBearer: true }), unchanged);
  assert.deepEqual(await forwarded("Bearer, token"), unchanged);
  assert.deepEqual(await forwarded("Macaroon+02"), [
    "origin macaroon authorization old macaroon 02",
    undefined,
  ]);
  assert.deepEqual(await forwarded("Bearer, token", { takesBearer: true }), [
    "origin macaroon macaroon 01 authorization Bearer token",
    "Bearer",
  ]);
});

test("the first message is the body and a second one ends the socket, unless the method streams requests", async () => {
  for (const [target, body, isEnded] of [
    ["/a?method=POST", "one\n", true],
    ["/stream?method=POST", "one\ntwo\n", false],
    ["/a", "", false],
    ["/a?method=DELETE", "", false],
  ] as const) {
    const { inner, socket, exchange } = await open(target);
    let received = "";
    inner.on("data", (chunk) => {
      received += chunk;
    });
    await exchange(frame(textCode, "one"));
    assert.deepEqual([inner.readableEnded, socket.destroyed], [isEnded, false], target);
    await exchange(frame(textCode, "two"));
    assert.deepEqual([received, socket.destroyed], [body, isEnded], target);
  }
});

test("a client that leaves, or announces a message above 64 MiB, ends its request and response", async () => {
  const announce = (bytes: number) =>
    Buffer.from(`82ff${bytes.toString(16).padStart(16, "0")}00000000`, "hex");
  for (const [bytes, isRefused] of [
    [2 ** 26, false],
    [2 ** 26 + 1, true],
  ] as const) {
    const { inner, response, socket, exchange } = await open("/a?method=POST");
    await exchange(announce(bytes));
    assert.equal(socket.destroyed, isRefused);
    socket.destroy();
    await flushEventLoop();
    assert.deepEqual([inner.destroyed, response.destroyed], [true, true]);
  }
});

test("a socket is pinged at each interval, and dropped when a pong is overdue", async () => {
  const { clock, socket, exchange } = await open("/a", [], { pingIntervalMs: 30 });
  await clock.advance(29);
  assert.deepEqual(await exchange(), []);
  await clock.advance(1);
  assert.deepEqual(await exchange(frame(pongCode)), ["9 there?"]);
  await clock.advance(34);
  assert.deepEqual([await exchange(), socket.destroyed], [["9 there?"], false]);
  await clock.advance(1);
  await flushEventLoop();
  assert.deepEqual([socket.destroyed, clock.pending], [true, 0]);
});

test("pings need both an interval and a wait, and their timers end with the socket", async () => {
  for (const [pingIntervalMs, pongWaitMs, timers] of [
    [0, 1, 0],
    [1, 0, 0],
    [1, 1, 2],
  ] as const) {
    const { clock, socket } = await open("/a", [], { pingIntervalMs, pongWaitMs });
    assert.equal(clock.pending, timers);
    socket.destroy();
    await flushEventLoop();
    assert.equal(clock.pending, 0);
  }
});

test("an unfinished line may have 4 MiB", async () => {
  const response = new LineResponse(async () => {}).on("error", () => {});
  const write = (text: string) => new Promise((resolve) => response.write(text, resolve));
  assert.ifError(await write("x".repeat(4 << 20)));
  assert.match(String(await write("x")), /response line exceeds/);
});

test("a response line over the limit closes the socket instead of throwing", async () => {
  const { response, socket } = await open("/a");
  response.write("x".repeat((4 << 20) + 1));
  await flushEventLoop();
  assert.equal(socket.destroyed, true);
});

test("a request stream is paused while its handler does not read", async () => {
  const { inner, socket, exchange } = await open("/stream?method=POST");
  const burst = Buffer.concat(Array(2000).fill(frame(textCode, "x".repeat(99))));
  await exchange(burst);
  assert.equal(socket.isPaused(), true);
  let received = 0;
  inner.on("data", (chunk: Buffer) => (received += chunk.length));
  await exchange(burst);
  assert.deepEqual([received, socket.isPaused()], [400_000, false]);
});

test("a client that pings without reading the pongs is disconnected", async () => {
  const { socket, exchange } = await open("/a");
  socket.setFull(true);
  await exchange(Buffer.concat(Array(1000).fill(frame(pingCode, "x".repeat(125)))));
  assert.equal(socket.destroyed, true);
});

const hello: Handle = (_request, response) => void response.end("hello");
const otherUpgrade = ["GET / HTTP/1.1", "Connection: Upgrade", "Upgrade: h2c"];

test("a request for another protocol is answered as HTTP, and its connection closed", async () => {
  const gateway = createWebSocketGateway({} as WebSocketOptions);
  const { reply, socket } = await request(otherUpgrade, hello, gateway);
  assert.match(reply, /^HTTP\/1.1 200 OK.*Connection: close.*hello$/s);
  assert.equal(socket.writableEnded, true);
});

test("a request needs no Host, may have 1 MiB of headers, and is kept alive without a timeout", async () => {
  const replyTo = async (bytes: number) =>
    (await request(["GET / HTTP/1.1", `A: ${"x".repeat(bytes)}`], hello)).reply;
  const reply = await replyTo(2 ** 20 - 100);
  assert.match(reply, /^HTTP\/1.1 200 OK/);
  assert.doesNotMatch(reply, /timeout/);
  assert.match(await replyTo(2 ** 20), /^HTTP\/1.1 400 /);
});

test("a handler that throws is reported, and only its connection ends", async () => {
  const bug = new Error("a bug");
  const fail = () => {
    throw bug;
  };
  for (const { faults, reply } of [
    await request(["GET / HTTP/1.1"], fail),
    await request(otherUpgrade, hello, fail),
  ]) {
    assert.deepEqual([faults, reply], [[bug], ""]);
  }
});
