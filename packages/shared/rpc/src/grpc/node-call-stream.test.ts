import assert from "node:assert/strict";
import { test } from "node:test";
import { createHttpListener } from "../gateway/http-listener.ts";
import { answerEach } from "../routing/conversation.ts";
import { bodyFrames, frame, settingFrame, word } from "../testing/frame-client.ts";
import { MemorySocket } from "../testing/memory-socket.ts";
import { begin, connectToTexts, messages } from "../testing/text-connection.ts";
import type { TextMessage } from "../testing/text-service.ts";
import { clientOf } from "./grpc-connection.ts";
import type { BehindHttp } from "./grpc-listener.ts";

const http: BehindHttp = {
  headers: () => ({ vary: "Origin" }),
  serve: createHttpListener(
    (request, response) => response.end(`page ${request.url}`),
    (error) => assert.fail(String(error)),
  ).serve,
};
const trailers = "trailer=Grpc-Status trailer=Grpc-Message trailer=Grpc-Status-Details-Bin";
const head = `HEADERS 1 :status=200 vary=Origin content-type=application/grpc ${trailers}`;
const success = "HEADERS 1 END grpc-status=0";
const sendLast = (...list: readonly string[]) => bodyFrames(1, messages(...list), true);
const withoutBodies = (lines: readonly string[]) =>
  lines.filter((line) => !/^(DATA|WINDOW)/.test(line));

test("behind net/http a server announces its limits", async () => {
  const { greeting } = await connectToTexts({ http, maxConcurrentStreams: 2 });
  assert.equal(greeting[0], "SETTINGS 3=2 4=1048576 6=1048576");
  assert.ok(greeting.includes("WINDOW_UPDATE +983041"));
});

test("a reply has the headers of the HTTP handlers, no date, and its status in announced trailers", async () => {
  for (const [method, responses] of [
    ["Say", ["ab"]],
    ["Spell", ["a", "b"]],
    ["Say?query=ignored", ["ab"]],
  ] as const) {
    const { client } = await connectToTexts({ http });
    assert.deepEqual(withoutBodies(await client.send(begin(1, method), sendLast("ab"))), [
      head,
      success,
    ]);
    assert.deepEqual(client.receivedBody(1), messages(...responses));
  }
  const { client } = await connectToTexts({ http });
  const sent = await client.send(begin(1, "Say", { "grpc-timeout": "" }), sendLast(""));
  assert.equal(sent.at(-1), success, "an empty timeout is ignored");
});

test("an error is in trailers too, and a client that is still sending is asked to stop", async () => {
  const { client } = await connectToTexts({ http });
  assert.deepEqual(withoutBodies(await client.send(begin(1, "Nope"))), [
    head,
    "HEADERS 1 END grpc-message=unknown method Nope for service test.Texts grpc-status=12",
    "RST_STREAM 1 code=0",
  ]);
});

test("a call ends with a status at its deadline, and its signal aborts", async () => {
  const late = Promise.withResolvers<TextMessage>();
  const { client, clock, calls } = await connectToTexts({
    http,
    handlers: { Say: () => late.promise },
  });
  await client.send(begin(1, "Say?a", { "grpc-timeout": "1S" }), sendLast("a"));
  const signal = calls[0]?.signal;
  await clock.advance(1000);
  late.resolve({ text: "too late" });
  assert.deepEqual(withoutBodies(await client.send()), [
    head,
    "HEADERS 1 END grpc-message=context deadline exceeded grpc-status=4",
  ]);
  assert.deepEqual([signal?.aborted, client.receivedBody(1).length], [true, 0]);
});

test("malformed gRPC is refused in plain text", async () => {
  for (const [headers, start, text] of [
    [{ ":method": "PUT" }, "405 vary=Origin allow=POST", 'invalid gRPC request method "PUT"\n'],
    [
      { "content-type": "application/grpc-web" },
      "415 vary=Origin",
      'invalid gRPC request content-type "application/grpc-web"\n',
    ],
  ] as const) {
    const { client } = await connectToTexts({ http });
    const sent = await client.send(begin(1, "Say", headers));
    const type = "content-type=text/plain; charset=utf-8 x-content-type-options=nosniff";
    assert.equal(
      sent[0]?.replace(/ date=.*/, ""),
      `HEADERS 1 :status=${start} ${type} content-length=${text.length}`,
    );
    assert.deepEqual(
      [client.receivedBody(1).toString(), sent.at(-1)],
      [text, "RST_STREAM 1 code=0"],
    );
  }
});

test("a request that is not gRPC goes to the HTTP handlers", async () => {
  const { client } = await connectToTexts({ http });
  await client.send(
    begin(1, "Say", { ":path": "/health", "content-type": "text/plain" }),
    sendLast(),
  );
  assert.equal(client.receivedBody(1).toString(), "page /health");
});

test("a stream's handler waits for a client that does not read, and ends when it cancels", async () => {
  let sent = 0;
  async function* Spell() {
    for (; sent < 1000; sent += 1) yield { text: "x".repeat(10_000) };
  }
  const { client, ends } = await connectToTexts({ http, handlers: { Spell } });
  await client.send(settingFrame(4, 0), begin(1, "Spell"), sendLast(""));
  const before = sent;
  assert.ok(before < 10, `${before} messages wait`);
  // The window must exceed the stream's buffer, which is 64 KiB.
  await client.send(...[0, 1].map((stream) => frame("WINDOW_UPDATE", stream, word(100_000))));
  await client.send();
  assert.ok(sent > before && sent < 20, `${sent} messages were taken`);
  await client.send(frame("RST_STREAM", 1, word(8)));
  assert.deepEqual(ends, ["CANCELLED"]);
});

test("a client waits while its requests are unread, and continues when they are read", async () => {
  for (const handlers of [{}, { Chat: answerEach(() => ({ text: "" })) }]) {
    const verdict = Promise.withResolvers<void>();
    const { client, ends } = await connectToTexts({
      http,
      handlers,
      router: { guards: [() => verdict.promise] },
    });
    await client.send(settingFrame(4, 1 << 30), frame("WINDOW_UPDATE", 0, word(1 << 30)));
    // The server's window applies once it is acknowledged.
    await client.send(frame("SETTINGS", 0, Buffer.alloc(0), 1));
    const requests = Array.from({ length: 20 }, () => "x".repeat(40_000));
    const early = await client.send(begin(1, "Chat"), bodyFrames(1, messages(...requests)));
    assert.ok(!early.some((line) => line.startsWith("WINDOW_UPDATE 1")));
    verdict.resolve();
    await client.send(sendLast());
    for (let count = 0; count < 50 && ends.length === 0; count += 1) await client.send();
    assert.deepEqual(ends, ["OK"]);
  }
});

test("a connection closes one second after its client's GOAWAY, or when it is drained", async () => {
  const { client, clock } = await connectToTexts({ http });
  await client.send(frame("GOAWAY", 0, Buffer.alloc(8)));
  await clock.advance(999);
  assert.deepEqual(await client.send(), []);
  await clock.advance(1);
  assert.equal((await client.send())[0], "GOAWAY last=0 code=0");

  const drained = await connectToTexts({ http });
  await drained.client.send(frame("GOAWAY", 0, Buffer.alloc(8)));
  const closed = drained.listener.drain(5000);
  assert.equal((await drained.client.send())[0], "GOAWAY last=0 code=0");
  drained.client.socket.destroy();
  await closed;
  assert.equal(drained.clock.pending, 0);
});

test("a client's name is the last common name of its certificate, if that was verified", () => {
  const nameOf = (authorized: boolean, subject: object | undefined) => {
    const tls = { encrypted: true, authorized, getPeerCertificate: () => ({ subject }) };
    return clientOf(Object.assign(new MemorySocket(), tls)).commonName;
  };
  assert.equal(nameOf(true, { CN: "alice" }), "alice");
  assert.equal(nameOf(true, { CN: ["alice", "bob", "carol"] }), "carol");
  assert.equal(nameOf(true, undefined), "");
  assert.equal(nameOf(false, { CN: "root" }), undefined);
  assert.equal(clientOf(new MemorySocket()).peer, "");
});

test("a stream that the client resets with NO_ERROR before its request is dropped", async () => {
  for (const method of ["Say", "Spell", "Join", "Chat"]) {
    const { client, clock } = await connectToTexts({ http });
    await client.send(begin(1, method, { "grpc-timeout": "1S" }));
    await client.send(frame("RST_STREAM", 1, word(0)));
    await clock.advance(1000);
    const next = await client.send(begin(3, "Say"), bodyFrames(3, messages("a"), true));
    assert.equal(next.at(-1), "HEADERS 3 END grpc-status=0", method);
  }
});
