import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as etcd from "@leaderlab/proto/etcd";
import { type Call, type Handlers, implement } from "../routing/handler.ts";
import { untilAborted } from "../routing/interceptor.ts";
import { createRouter } from "../routing/router.ts";
import { RpcError, type StatusCode } from "../routing/status.ts";
import { flushEventLoop } from "../testing/memory-socket.ts";
import { echoes, type TextMessage, type TextMethods, texts } from "../testing/text-service.ts";
import { parsePath, parseQueryString } from "./http-rule.ts";
import { createJsonGateway, type JsonDialect } from "./json-gateway.ts";
import { answerInMemory, type MemoryRequest, MemoryResponse } from "./memory-exchange.ts";

const json = ["Content-Type", "application/json"];
const success = [json, ["Grpc-Metadata-Content-Type", "application/grpc"]];
const chunked = ["Transfer-Encoding", "chunked"];
const lines = (...list: readonly string[]) =>
  list.map((text) => `{"result":{"text":"${text}"}}\n`).join("");

function serve(handlers: Handlers<TextMethods> = {}, changes: Partial<JsonDialect> = {}) {
  const clock = createVirtualClock();
  const calls: Call[] = [];
  const unknown: string[] = [];
  const kvs = Array.from({ length: 3 }, () => ({ value: Buffer.alloc(60_000) }));
  const router = createRouter({
    implementations: [
      implement<TextMethods>(texts, { ...echoes, ...handlers }),
      implement(etcd.kv, { Range: () => ({ kvs }) }),
    ],
    guards: [(call) => void calls.push(call)],
    view: { onUnknown: (kind, name) => unknown.push(`${kind} ${name}`) },
    onFault: (error) => assert.fail(String(error)),
  });
  const gateway = createJsonGateway(router, {
    unary: { emitUnset: false, separator: ", " },
    stream: { emitUnset: false, separator: "," },
    ignoreUnknown: true,
    errorSpace: " ",
    errorDetails: false,
    maxBodyBytes: 10_000,
    metadataKey: (header) => /^grpc-metadata-(.*)/.exec(header)?.[1],
    setTimer: clock.setTimer,
    ...changes,
  });
  /** Sends `POST /say` or the like, with the header that Node adds to every response. */
  const ask = async (line: string, body = "", headers: MemoryRequest["headers"] = []) => {
    const [method = "", path = ""] = line.split(" ");
    const response = answerInMemory(
      (request, outgoing) => {
        outgoing.setHeader("Connection", "keep-alive");
        gateway(request, outgoing);
      },
      { method, path, headers, body },
    );
    await flushEventLoop();
    return response;
  };
  /** Posts a body that arrives in these chunks. */
  const post = async (
    url: string,
    chunks: () => AsyncIterator<Buffer>,
    response = new MemoryResponse("POST"),
  ) => {
    const request = { method: "POST", url, headers: {}, rawHeaders: [], socket: {} };
    gateway({ ...request, [Symbol.asyncIterator]: chunks }, response);
    await flushEventLoop();
    return response;
  };
  return { clock, calls, unknown, ask, post };
}

const outcome = ({ status, body, writableEnded }: MemoryResponse) => [status, body, writableEnded];

test("each kind of call is answered with one message, or with a line for each", async () => {
  const { ask } = serve();
  for (const [line, body, answer] of [
    ["POST /say?text=ignored", '{"text":"<a>"}', '{"text":"<a>"}'],
    ["GET /say?text=a", '{"text":"ignored"}', '{"text":"a"}'],
    ["POST /say", "", "{}"],
    ["POST /spell", '{"text":"a<>&"}', lines("a", "\\u003c", "\\u003e", "\\u0026")],
    ["POST /spell", "{}", ""],
    ["POST /join", '{"text":"a"} {"text":"b"}\n', '{"text":"ab"}'],
    ["POST /chat", '{"text":"a"}{"text":"b"}', lines("a", "b")],
    ["POST /chat", '{"text":"a"}{"text":1}{"text":"b"}', lines("a")],
    ["POST /chat", '{"text":"a"}{"text"', lines("a")],
  ] as const) {
    const response = await ask(line, body);
    await response.completed;
    assert.deepEqual(outcome(response), [200, answer, true], `${line} ${body}`);
    assert.ok(!response.headers.some(([name]) => name === "Connection"));
  }
});

test("a message of up to 2048 bytes has a length; a longer one and a stream are chunked", async () => {
  const { ask } = serve();
  const headersFor = async (line: string, bytes: number) =>
    (await ask(line, `{"text":"${"x".repeat(bytes - 11)}"}`)).headers;
  assert.deepEqual(await headersFor("POST /say", 2048), [...success, ["Content-Length", "2048"]]);
  assert.deepEqual(await headersFor("POST /say", 2049), [...success, chunked]);
  assert.deepEqual(await headersFor("POST /spell", 12), [...success, chunked]);
});

test("each status code has its number, and the HTTP status that google.rpc.Code documents", async () => {
  const { ask } = serve({
    Say: ({ text }) => Promise.reject(new RpcError(text as StatusCode, "é")),
  });
  const documented = `CANCELLED 499 UNKNOWN 500 INVALID_ARGUMENT 400 DEADLINE_EXCEEDED 504 NOT_FOUND 404
    ALREADY_EXISTS 409 PERMISSION_DENIED 403 RESOURCE_EXHAUSTED 429 FAILED_PRECONDITION 400 ABORTED 409
    OUT_OF_RANGE 400 UNIMPLEMENTED 501 INTERNAL 500 UNAVAILABLE 503 DATA_LOSS 500 UNAUTHENTICATED 401`;
  for (const [at, [, code, status]] of [...documented.matchAll(/(\w+) (\d+)/g)].entries()) {
    const response = await ask(`GET /say?text=${code}`);
    const body = `{"code":${at + 1}, "message":"é"}`;
    assert.deepEqual(outcome(response), [Number(status), body, true], code);
    assert.deepEqual(response.headers, [json, ["Content-Length", String(body.length + 1)]]);
  }
});

test("a stream's error is its last line, and decides the status if it is the first", async () => {
  async function* failing(request: TextMessage) {
    yield* echoes.Spell(request);
    throw new RpcError("NOT_FOUND", "<gone>");
  }
  const { ask } = serve({ Spell: failing, Chat: () => failing({ text: "" }) });
  const error = '{"error":{"code":5,"message":"\\u003cgone\\u003e"}}\n';
  assert.deepEqual(outcome(await ask("GET /spell?text=a")), [200, lines("a") + error, true]);
  for (const line of ["GET /spell", "POST /chat"]) {
    const response = await ask(line);
    assert.deepEqual([...outcome(response), response.headers], [404, error, true, [json, chunked]]);
  }
  const unread = [400, '{"code":3, "message":"unexpected EOF"}', true];
  assert.deepEqual(outcome(await ask("POST /spell", "{")), unread, "the stream never began");
});

test("a body and a message may be as large as their limits, and no larger", async () => {
  const { ask } = serve({}, { maxBodyBytes: 20, maxMessageBytes: 3 });
  const statusOf = async (line: string, body: string) => (await ask(line, body)).status;
  for (const line of ["POST /say", "POST /join", "POST /chat"]) {
    assert.equal(await statusOf(line, " ".repeat(20)), 200, line);
    assert.equal(await statusOf(line, " ".repeat(21)), 429, line);
    assert.equal(await statusOf(line, '{"text":"abc"}'), 200, line);
    assert.equal(await statusOf(line, '{"text":"abcd"}'), 429, line);
  }
});

test("a request stream is answered while its body arrives, and a body that breaks off cancels the call", async () => {
  const { post } = serve();
  const rest = Promise.withResolvers<void>();
  async function* chunks() {
    yield Buffer.from('{"text":"a"}{"te');
    await rest.promise;
    yield Buffer.from('xt":"b"}');
    throw new Error("aborted");
  }
  const response = await post("/chat", chunks);
  assert.deepEqual(outcome(response), [200, lines("a"), false]);
  rest.resolve();
  await response.completed;
  assert.equal(
    response.body,
    `${lines("a", "b")}{"error":{"code":1,"message":"context canceled"}}\n`,
  );
});

test("Grpc-Timeout ends a call at its deadline, whether its handler then throws or returns", async () => {
  const { ask, clock, calls } = serve({
    Say: (_request, { signal }) => untilAborted(signal).then(() => Promise.reject(signal.reason)),
    async *Spell(request, { signal }) {
      yield request;
      await untilAborted(signal);
    },
  });
  const timeout = (text: string) => [["Grpc-Timeout", text]] as const;
  const exceeded = [504, '{"code":4, "message":"context deadline exceeded"}', true];
  assert.deepEqual(outcome(await ask("GET /say", "", timeout("999u"))), exceeded);
  assert.deepEqual(calls, []);
  assert.equal((await ask("GET /say", "", timeout("soon"))).status, 400);
  const unary = await ask("GET /say", "", timeout("1m"));
  const stream = await ask("GET /spell?text=a", "", timeout("1m"));
  const patient = await ask("GET /say", "", timeout("9999H"));
  assert.deepEqual(outcome(unary), [0, "", false]);
  await clock.advance(1);
  await flushEventLoop();
  assert.deepEqual(outcome(unary), exceeded);
  assert.equal(
    stream.body,
    `${lines("a")}{"error":{"code":4,"message":"context deadline exceeded"}}\n`,
  );
  await clock.advance(2 ** 31 - 3);
  assert.equal(patient.status, 0);
  await clock.advance(1);
  await flushEventLoop();
  assert.equal(patient.status, 504, "no system timer is longer");
  await ask("POST /join", "", timeout("1S"));
  assert.equal(clock.pending, 0);
});

test("nothing more is written to a client that has left", async () => {
  const { ask, calls } = serve({
    Say: (_request, { signal }) => untilAborted(signal).then(() => Promise.reject(signal.reason)),
    async *Spell(request, { signal }) {
      yield request;
      await untilAborted(signal);
      yield request;
    },
  });
  const [unary, stream] = [await ask("GET /say"), await ask("GET /spell?text=a")];
  unary.close();
  stream.destroy();
  await stream.completed;
  await flushEventLoop();
  assert.deepEqual(
    [outcome(unary), outcome(stream)],
    [
      [0, "", false],
      [200, lines("a"), false],
    ],
  );
  assert.deepEqual(
    [unary.destroyed, ...calls.map(({ signal }) => signal.aborted)],
    [true, true, true],
  );
});

test("a long message is written in parts, each when the client has taken the one before", async () => {
  const { ask, post } = serve();
  const whole = await ask("POST /v3/kv/range");
  assert.deepEqual([JSON.parse(whole.body).kvs.length, whole.headers], [3, [...success, chunked]]);
  const drains: (() => void)[] = [];
  const slow = new MemoryResponse("POST");
  const [write, once] = [slow.write.bind(slow), slow.once.bind(slow)];
  Object.assign(slow, {
    write: (piece: string) => !write(piece),
    once: (event: "close" | "drain", listener: () => void) =>
      event === "drain" ? drains.push(listener) : once(event, listener),
  });
  await post("/v3/kv/range", async function* () {}, slow);
  for (const parts of [1, 2, 3]) {
    assert.equal(slow.body.split("value").length - 1, parts);
    drains.pop()?.();
    await flushEventLoop();
  }
  assert.ok(slow.writableEnded && slow.body === whole.body);
});

test("a handler sees the forwarded headers with all their values", async () => {
  const { ask, calls } = serve();
  await ask("GET /say", "", [
    ["Grpc-Metadata-A", "1"],
    ["Other", "grpc-metadata-b"],
    ["grpc-metadata-a", "2"],
  ]);
  const [call] = calls;
  assert.deepEqual(
    [call?.metadataKeys?.(), call?.metadata("a"), call?.peer],
    [["a"], ["1", "2"], "127.0.0.1:0"],
  );
});

test("routes and fields that the server lacks are reported, and no others", async () => {
  const { ask, unknown } = serve();
  await ask("GET /nope?a=b");
  await ask("PUT /say");
  await ask("GET /say?text=a&other.part=1&map[key]=2");
  await ask("POST /say", '{"text":"a","more":1}');
  assert.deepEqual(unknown, [
    "route GET /nope",
    "route PUT /say",
    "field test.Text.other",
    "field test.Text.map",
    "field test.Text.more",
  ]);
});

test("a request target is split at its first question mark, and only valid escapes are decoded", () => {
  for (const [target, path, query] of [
    ["http://lab:1/a%20b?c=%20?d", "/a b", "c=%20?d"],
    ["/a%zz", "/a%zz", ""],
    ["?a", "", "a"],
  ] as const) {
    assert.deepEqual([parsePath(target), parseQueryString(target)], [path, query]);
  }
});
