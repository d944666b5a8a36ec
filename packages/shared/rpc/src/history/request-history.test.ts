import assert from "node:assert/strict";
import { test } from "node:test";
import { queryObjects } from "node:v8";
import { createVirtualClock } from "@leaderlab/clock";
import type { MethodDefinition } from "@leaderlab/proto";
import { kv } from "@leaderlab/proto/etcd";
import { RpcError } from "../routing/status.ts";
import { RecordedCall } from "./recorded-call.ts";
import { redactSecrets } from "./redact-secrets.ts";
import { createRequestHistory, type HistoryLimits } from "./request-history.ts";

function record(limits?: HistoryLimits | false) {
  const clock = createVirtualClock(1000);
  const history = createRequestHistory({ clock, limits, secrets: new Set(["password"]) });
  const { signal } = new AbortController();
  const begin = (name: "Range" | "Put" = "Range") => {
    const method = kv.methods[name] as MethodDefinition;
    const call = { transport: "json", method, peer: "host:1", signal, metadata: () => [] } as const;
    return history.interceptors[0]?.(call) ?? assert.fail("not recorded");
  };
  /** Records a whole call with one message. */
  const add = (request: object) => {
    const call = begin();
    void call.request?.(request);
    call.end?.(undefined);
  };
  return { clock, history, begin, add, kept: () => history.calls().map(({ seq }) => seq) };
}

test("a call whose messages were all dropped stays while it is open, and is dropped when it ends", () => {
  const history = createRequestHistory({
    clock: createVirtualClock(),
    limits: { maxMessages: 2 },
    secrets: new Set(),
  });
  const { signal } = new AbortController();
  const [first, second] = ["a", "b", "c"].map((peer) => {
    const call = history.interceptors[0]?.({
      transport: "grpc",
      method: kv.methods.Range as MethodDefinition,
      peer,
      signal,
      metadata: () => [],
    });
    void call?.request?.({});
    return call;
  });
  const kept = () => [
    history
      .calls()
      .map(({ peer }) => peer)
      .join(""),
    history.dropped,
  ];
  second?.end?.(undefined);
  assert.deepEqual(kept(), ["abc", 0]);
  first?.end?.(undefined);
  assert.deepEqual(kept(), ["bc", 1]);
  history.clear();
  assert.deepEqual(kept(), ["c", 1]);
});

test("an evicted call is released at once", () => {
  const countCalls = () => queryObjects(RecordedCall, { format: "count" });
  const { add, kept } = record({ maxMessages: 10 });
  for (let count = 0; count < 10; count++) add({});
  const whenFull = countCalls();
  for (let count = 0; count < 9; count++) add({});
  assert.ok(countCalls() <= whenFull);
  assert.equal(kept().length, 10);
});

test("a record has a call's times, its messages as the client decodes them, and its error", async () => {
  const { clock, history, begin } = record();
  const call = begin();
  await call.request?.({ password: "secret" });
  await clock.advance(5);
  await call.response?.({ count: 2 });
  assert.equal(history.calls()[0]?.endTime, undefined);
  call.end?.(new RpcError("ABORTED", "stopped"));
  const [request, response] = [
    { password: "(not kept)" },
    { header: null, kvs: [], more: false, count: "2" },
  ];
  assert.deepEqual(history.calls(), [
    {
      seq: 1,
      time: 1000,
      endTime: 1005,
      method: "Range",
      path: "/etcdserverpb.KV/Range",
      transport: "json",
      peer: "host:1",
      request,
      response,
      error: { code: "ABORTED", text: "stopped" },
      messages: [
        { direction: "request", time: 1000, message: request },
        { direction: "response", time: 1005, message: response },
      ],
      droppedMessages: 0,
    },
  ]);
});

test("calls are selected by a method's name, path or definition", () => {
  const { history, begin } = record();
  begin("Range");
  begin("Put");
  const found = [
    history.calls("Put"),
    history.calls("/etcdserverpb.KV/Put"),
    history.calls(kv.methods.Put),
  ];
  assert.deepEqual(
    found.map((calls) => calls.map(({ seq }) => seq)),
    [[2], [2], [2]],
  );
});

test("the oldest messages are dropped beyond either limit, also after the history was cleared", () => {
  // Each message has three fields of 16 bytes, and 4 bytes of content.
  const message = { key: Buffer.from("ab"), inner: { text: "cd" } };
  for (const [limits, expected] of [
    [{ maxMessages: 2 }, [8, 9]],
    [{ maxBytes: 104 }, [8, 9]],
    [{ maxBytes: 103 }, [9]],
  ] as const) {
    const { history, add, kept } = record(limits);
    for (let count = 0; count < 9; count += 1) add(message);
    assert.deepEqual([kept(), history.dropped], [expected, 9 - expected.length]);
    history.clear();
    for (let count = 0; count < 3; count += 1) add(message);
    assert.deepEqual(
      kept(),
      expected.map((seq) => seq + 3),
    );
  }
});

test("by default a history holds 10,000 messages and 16 MiB", () => {
  const many = record();
  for (let count = 0; count < 10_001; count += 1) many.add({});
  assert.equal(many.history.dropped, 1);
  const large = record();
  large.add({ value: new Uint8Array(2 ** 24 - 32), none: null });
  large.add({});
  assert.deepEqual(large.kept(), [1, 2]);
  large.add({ count: 1 });
  assert.deepEqual(large.kept(), [2, 3]);
});

test("a later message of an open call is not reported as its first", async () => {
  const { history, begin } = record();
  const call = begin();
  await call.request?.({});
  history.clear();
  await call.request?.({});
  await call.response?.({});
  const { request, response, messages, droppedMessages } = history.calls()[0] ?? assert.fail();
  assert.deepEqual(
    [request, response, messages.length, droppedMessages],
    [undefined, undefined, 2, 1],
  );
});

test("a disabled history intercepts nothing, and says so when it is read", () => {
  const { history } = record(false);
  assert.deepEqual([history.interceptors, history.dropped], [[], 0]);
  assert.throws(() => history.calls(), /started with \{ history: false \}/);
});

test("a secret is replaced by a value of its type, unless it is empty", () => {
  const hidden = "(not kept)";
  for (const [secret, kept] of [
    [
      ["word", ""],
      [hidden, ""],
    ],
    [Buffer.from("k"), Buffer.from(hidden)],
    [Buffer.alloc(0), Buffer.alloc(0)],
    [{ key: "k" }, {}],
    [null, null],
    [7, 7],
  ]) {
    assert.deepEqual(redactSecrets({ name: "n", secret }, new Set(["secret"])), {
      name: "n",
      secret: kept,
    });
  }
});

test("a recorded key does not keep the buffer that it was sliced from", () => {
  const { history, add } = record();
  add({ key: Buffer.alloc(8192, "k").subarray(0, 3) });
  const key = history.calls(kv.methods.Range)[0]?.request?.key;
  assert.deepEqual([String(key), key?.buffer.byteLength], ["kkk", 3]);
});
