import assert from "node:assert/strict";
import { test } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import { answerEach } from "../routing/conversation.ts";
import type { Call } from "../routing/handler.ts";
import { untilAborted } from "../routing/interceptor.ts";
import { RpcError } from "../routing/status.ts";
import { bodyFrames, frame, settingFrame, word } from "../testing/frame-client.ts";
import { begin, connectToTexts, messages } from "../testing/text-connection.ts";
import { echoes, type TextMessage } from "../testing/text-service.ts";

const head = "HEADERS 1 :status=200 content-type=application/grpc";
const success = "HEADERS 1 END grpc-status=0 grpc-message=";
const refused = (code: number, text: string, status = 200) =>
  `HEADERS 1 END :status=${status} content-type=application/grpc grpc-status=${code} grpc-message=${text}`;
const send = (...list: readonly string[]) => bodyFrames(1, messages(...list));
const sendLast = (...list: readonly string[]) => bodyFrames(1, messages(...list), true);
const each = { Chat: answerEach((request: TextMessage) => request) };
const denied = new RpcError("PERMISSION_DENIED", "no");
const isCredit = (line: string) => line.startsWith("WINDOW_UPDATE");
const openWindows = [settingFrame(4, 1 << 30), frame("WINDOW_UPDATE", 0, word(1 << 30))];
/** More than half a window: a server that reads it returns credit. */
const flood = "x".repeat(700_000);

test("a client may send 1 MiB before it has to wait", async () => {
  const { greeting } = await connectToTexts();
  assert.deepEqual(greeting.slice(0, 2), ["SETTINGS 5=16384 4=1048576", "WINDOW_UPDATE +983041"]);
});

test("each kind of call is answered with headers, its messages and the status OK", async () => {
  for (const [method, requests, responses, handlers] of [
    ["Say", ["ab"], ["ab"], {}],
    ["Spell", ["ab"], ["a", "b"], {}],
    ["Join", ["a", "b"], ["ab"], {}],
    ["Chat", ["a", "b"], ["a", "b"], {}],
    ["Chat", ["a", "b"], ["a", "b"], each],
  ] as const) {
    const { client, clock, ends } = await connectToTexts({ handlers });
    const timers = clock.pending;
    const sent = await client.send(
      begin(1, method, { "grpc-timeout": "1S" }),
      sendLast(...requests),
    );
    const bodies = responses.map((text) => `DATA 1 ${5 + text.length} bytes`);
    assert.deepEqual(sent, [head, ...bodies, success], method);
    assert.deepEqual(client.receivedBody(1), messages(...responses));
    assert.deepEqual([ends, clock.pending], [["OK"], timers]);
  }
});

test("a malformed request ends its call with grpc-go's status, in the headers", async () => {
  const truncated = messages("ab").subarray(0, 6);
  const cardinality = "cardinality violation: received";
  const streamed = "grpc: failed to unmarshal the received message: cannot parse";
  const tooLarge = "grpc: received message larger than max (5 vs. 4)";
  for (const [method, bytes, code, text, handlers = {}] of [
    ["Say", messages(), 2, "EOF"],
    ["Say", truncated, 2, "unexpected EOF"],
    ["Say", messages("!"), 13, "grpc: error unmarshalling request: cannot parse"],
    ["Say", messages("12345"), 8, tooLarge],
    ["Spell", messages(), 13, `${cardinality} no request message from non-client-streaming RPC`],
    [
      "Spell",
      messages("a", "b"),
      13,
      `${cardinality} multiple request messages for non-client-streaming RPC`,
    ],
    ["Chat", truncated, 13, "unexpected EOF"],
    ["Chat", messages("!"), 13, streamed],
    ["Chat", messages("12345"), 8, tooLarge],
    ["Chat", truncated, 13, "unexpected EOF", each],
    ["Chat", messages("!"), 13, streamed, each],
  ] as const) {
    const { client } = await connectToTexts({ handlers, maxRequestBytes: 4 });
    const sent = await client.send(begin(1, method), bodyFrames(1, bytes, true));
    assert.deepEqual(sent, [refused(code, text)]);
  }
});

test("an invalid message ends a stream even if its handler catches the error", async () => {
  const Join = (requests: AsyncIterable<TextMessage>) =>
    echoes.Join(requests).catch(() => ({ text: "fine" }));
  const { client } = await connectToTexts({ handlers: { Join } });
  assert.match(
    String(await client.send(begin(1, "Join"), sendLast("!"))),
    /^HEADERS 1 END .* grpc-status=13 [^,]*$/,
  );
});

test("a call that its headers rule out is refused before any handler, and its data is dropped", async () => {
  const unknown: string[] = [];
  const router = { view: { onUnknown: (...what: string[]) => void unknown.push(what.join(" ")) } };
  for (const [headers, reply] of [
    [
      { "content-type": "text/html" },
      refused(3, 'invalid gRPC request content-type "text/html"', 415),
    ],
    [
      { ":method": "PUT" },
      refused(13, 'Received a HEADERS frame with :method "PUT" which should be POST', 405),
    ],
    [{ "grpc-timeout": "999n" }, refused(4, "context deadline exceeded")],
    [
      { "grpc-encoding": "br" },
      refused(12, 'grpc: Decompressor is not installed for grpc-encoding "br"'),
    ],
    [{ ":path": "/a/b", "grpc-encoding": "gzip" }, refused(12, "unknown service a")],
    [{ ":path": "//b" }, refused(12, "unknown service ")],
  ] as const) {
    const { client, calls } = await connectToTexts({ router });
    const sent = await client.send(begin(1, "Say", headers), send(flood));
    assert.deepEqual(
      sent.filter((line) => !isCredit(line)),
      [reply, "RST_STREAM 1 code=0"],
    );
    assert.ok(sent.includes("WINDOW_UPDATE 1 +524288"));
    assert.deepEqual(calls, []);
  }
  assert.deepEqual(unknown, ["method /a/b", "method //b"]);
  const { client } = await connectToTexts();
  const allowed = begin(1, "Say", { "grpc-timeout": "1u", "grpc-encoding": "identity" });
  assert.equal((await client.send(allowed, sendLast("a"))).at(-1), success);
});

test("a response has the codec and the compression of its request", async () => {
  const zipped = gzipSync("a");
  const request = bodyFrames(
    1,
    Buffer.concat([Buffer.from([1]), word(zipped.length), zipped]),
    true,
  );
  for (const method of ["Say", "Spell"]) {
    for (const codec of ["", "+json"]) {
      const { client } = await connectToTexts();
      const headers = { "content-type": `application/grpc${codec}`, "grpc-encoding": "gzip" };
      const [first] = await client.send(begin(1, method, headers), request);
      assert.equal(first, `${head}${codec} grpc-encoding=gzip`);
      const body = client.receivedBody(1);
      assert.deepEqual([body[0], gunzipSync(body.subarray(5)).toString()], [1, "a"]);
    }
  }
  const { client } = await connectToTexts();
  const sent = await client.send(begin(1, "Say", { "grpc-encoding": "gzip" }), sendLast());
  assert.deepEqual(sent, [refused(2, "EOF")], "a status alone is not compressed");
});

test("an error after a message is sent in trailers", async () => {
  async function* Spell(request: TextMessage) {
    yield request;
    throw new RpcError("ABORTED", "100 %");
  }
  const { client } = await connectToTexts({ handlers: { Spell } });
  assert.deepEqual(await client.send(begin(1, "Spell"), sendLast("a")), [
    head,
    "DATA 1 6 bytes",
    "HEADERS 1 END grpc-status=10 grpc-message=100 %25",
  ]);
});

test("unary calls of one packet are answered in order, each once, after the streams in it have begun", async () => {
  const seen: string[] = [];
  const note = (request: TextMessage) => {
    seen.push(request.text);
    return request;
  };
  const { client } = await connectToTexts({ handlers: { Say: note, Chat: answerEach(note) } });
  const call = (id: number, method: string, text: string) =>
    Buffer.concat([begin(id, method), bodyFrames(id, messages(text))]);
  await client.send(
    call(1, "Say", "first"),
    sendLast("extra"),
    call(3, "Say", "second"),
    call(5, "Chat", "stream"),
  );
  assert.deepEqual(seen.splice(0), ["stream", "first", "second"]);
  client.socket.arrive(call(7, "Say", "alone"));
  assert.deepEqual(seen, ["alone"], "a single call does not wait");
});

test("a unary handler that waits sends its result or its error, and leaves no timer", async () => {
  for (const [Say, last] of [
    [async (request: TextMessage) => request, success],
    [() => Promise.reject(denied), refused(7, "no")],
  ] as const) {
    const { client, clock, calls } = await connectToTexts({ handlers: { Say } });
    const timers = clock.pending;
    const sent = await client.send(begin(1, "Say", { "grpc-timeout": "1S" }), sendLast("a"));
    assert.deepEqual([sent.at(-1), clock.pending, calls[0]?.signal.aborted], [last, timers, true]);
  }
});

test("a stream is reset at its deadline, and observers see it cancelled", async () => {
  for (const handlers of [{}, each]) {
    const { client, clock, ends } = await connectToTexts({ handlers });
    await client.send(begin(1, "Chat", { "grpc-timeout": "5m" }), send("a"));
    await clock.advance(5);
    assert.deepEqual([await client.send(), ends], [["RST_STREAM 1 code=8"], ["CANCELLED"]]);
  }
});

test("a handler sees the client's address and metadata, without the headers that grpc-go reserves", async () => {
  const { client, calls } = await connectToTexts();
  Object.assign(client.socket, { remoteAddress: "127.0.0.1", remotePort: 5 });
  await client.send(
    begin(1, "Say", { te: "trailers", "grpc-timeout": "1S", a: "b", b: "c" }),
    sendLast(""),
  );
  const [call] = calls;
  assert.deepEqual(call?.metadataKeys?.(), [":authority", "content-type", "a", "b"]);
  assert.deepEqual(
    [call.metadata("b"), call.peer, call.commonName],
    [["c"], "127.0.0.1:5", undefined],
  );
});

test("a large request is not read until the guards have decided, and they run once", async () => {
  for (const method of ["Say", "Spell"]) {
    for (const isAllowed of [true, false]) {
      const verdict = Promise.withResolvers<void>();
      let asked = 0;
      const guard = () => {
        asked += 1;
        return verdict.promise;
      };
      const { client } = await connectToTexts({
        handlers: { Say: () => ({ text: "a" }), Spell: () => echoes.Spell({ text: "a" }) },
        router: { guards: [guard] },
        maxUngatedBytes: 10,
      });
      const early = await client.send(begin(1, method), sendLast(flood));
      assert.equal(asked, 1);
      if (method === "Say") assert.deepEqual(early, []);
      if (isAllowed) verdict.resolve();
      else verdict.reject(denied);
      const sent = (await client.send()).filter((line) => !isCredit(line));
      assert.deepEqual([sent.at(-1), asked], [isAllowed ? success : refused(7, "no"), 1]);
    }
  }
});

test("a client has to wait once more than 64 KiB of its requests are unread, and none is lost", async () => {
  for (const handlers of [{}, each]) {
    for (const [bytes, isRead] of [
      [65_536, true],
      [65_537, false],
    ] as const) {
      const verdict = Promise.withResolvers<void>();
      const { client } = await connectToTexts({
        handlers,
        router: { guards: [() => verdict.promise] },
      });
      await client.send(...openWindows);
      // Brings the connection within one byte of returning credit, once the first request is counted.
      await client.send(
        begin(1, "Say"),
        bodyFrames(1, messages(flood).subarray(0, 524_287 - bytes)),
      );
      const first = "x".repeat(bytes - 5);
      assert.deepEqual(await client.send(begin(3, "Chat"), bodyFrames(3, messages(first))), []);
      assert.equal((await client.send(bodyFrames(3, messages("a"), true))).some(isCredit), isRead);
      verdict.resolve();
      await client.send();
      assert.ok(client.receivedBody(3).equals(messages(first, "a")));
    }
  }
});

test("a large request behind a small one arrives, although the handler was busy when it began", async () => {
  for (const handlers of [{}, each]) {
    const verdict = Promise.withResolvers<void>();
    const { client } = await connectToTexts({
      handlers,
      router: { guards: [() => verdict.promise] },
    });
    const requests = ["a", "x".repeat(200_000)];
    await client.send(...openWindows, begin(1, "Chat"), sendLast(...requests));
    verdict.resolve();
    assert.equal((await client.send()).at(-1), success);
    assert.ok(client.receivedBody(1).equals(messages(...requests)));
  }
});

test("a handler that stops reading lets its client keep sending", async () => {
  const { client } = await connectToTexts({
    handlers: {
      async *Chat(requests, call) {
        for await (const _request of requests) break;
        yield { text: "a" };
        await untilAborted(call.signal);
      },
    },
  });
  await client.send(begin(1, "Chat"), send("a"));
  assert.ok((await client.send(send("a", flood))).some(isCredit));
});

test("requests that are unread when their client cancels never reach the handler", async () => {
  const verdict = Promise.withResolvers<void>();
  const seen: TextMessage[] = [];
  const Join = async (requests: AsyncIterable<TextMessage>) => {
    seen.push(await echoes.Join(requests));
    return { text: "unsent" };
  };
  const { client } = await connectToTexts({
    handlers: { Join },
    router: { guards: [() => verdict.promise] },
  });
  await client.send(begin(1, "Join"), send("a"), frame("RST_STREAM", 1, word(8)));
  verdict.resolve();
  assert.deepEqual([await client.send(), seen], [[], [{ text: "" }]]);
});

test("a guard refuses a stream of single answers before its first request, at once or later", async () => {
  const throwing = () => {
    throw denied;
  };
  for (const guard of [throwing, () => Promise.reject(denied)]) {
    const handlers = { Chat: answerEach<TextMessage, TextMessage>(() => assert.fail("refused")) };
    const { client, ends } = await connectToTexts({ handlers, router: { guards: [guard] } });
    assert.deepEqual(await client.send(begin(1, "Chat"), send("a")), [
      refused(7, "no"),
      "RST_STREAM 1 code=0",
    ]);
    assert.deepEqual(ends, ["PERMISSION_DENIED"]);
  }
});

test("single answers keep their order when an interceptor delays or loses some", async () => {
  const lose = (lost: string) => (message: unknown) => {
    const { text } = message as TextMessage;
    const outcome = text.startsWith(lost) ? ("lose" as const) : ("pass" as const);
    return text.endsWith("late") ? Promise.resolve(outcome) : outcome;
  };
  const interceptors = [() => ({ request: lose("in"), response: lose("out") })];
  const { client } = await connectToTexts({ handlers: each, router: { interceptors } });
  const sent = await client.send(
    begin(1, "Chat"),
    sendLast("late", "in", "in late", "out", "out late", "a"),
  );
  assert.deepEqual([client.receivedBody(1), sent.at(-1)], [messages("late", "a"), success]);
});

test("a silent client is pinged, and cut when it does not answer in time", async () => {
  const keepalive = { intervalMs: 1000, timeoutMs: 100 };
  const { client, clock } = await connectToTexts({ keepalive });
  const after = async (ms: number) => {
    await clock.advance(ms);
    return client.send();
  };
  const ping = ["PING 0000000000000000"];
  assert.deepEqual(await after(1999), [], "its settings arrived in the first interval");
  assert.deepEqual(await after(1), ping);
  await client.send(frame("PING", 0, Buffer.alloc(8), 1));
  assert.deepEqual(await after(1100), ping);
  await after(99);
  assert.equal(client.socket.destroyed, false);
  await after(1);
  assert.equal(client.socket.destroyed, true);

  const leaving = await connectToTexts({ keepalive });
  leaving.listener.destroy();
  await leaving.client.send();
  assert.equal(leaving.clock.pending, 0);
});

test("a drain ends when the last connection has closed, and leaves no timer", async () => {
  const { client, clock, listener } = await connectToTexts();
  let isDrained = false;
  void listener.drain(1000).then(() => {
    isDrained = true;
  });
  await client.send();
  assert.equal(isDrained, false);
  client.socket.push(null);
  await client.send();
  assert.deepEqual([isDrained, clock.pending], [true, 0]);
  await listener.drain(1000);
});

test("a waiting client continues when 64 KiB of its requests are left unread", async () => {
  const Join = async (requests: AsyncIterable<TextMessage>, { signal }: Call) => {
    await requests[Symbol.asyncIterator]().next();
    return untilAborted(signal).then(() => ({ text: "" }));
  };
  const { client } = await connectToTexts({ handlers: { Join } });
  await client.send(begin(1, "Say"), bodyFrames(1, messages(flood).subarray(0, 450_000)));
  const requests = bodyFrames(3, messages("a", "x".repeat(65_536 - 5)));
  const sent = await client.send(begin(3, "Join"), requests, bodyFrames(3, Buffer.alloc(16_000)));
  assert.ok(sent.some(isCredit), "the last frame was read, and filled half a window");
});
