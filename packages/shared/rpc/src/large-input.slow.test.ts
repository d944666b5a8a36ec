/** Inputs within the size limits that must not overflow the stack or take quadratic time. */
import assert from "node:assert/strict";
import { test } from "node:test";
import "@leaderlab/proto/etcd";
import { populateQuery, readQuery } from "./gateway/query-parameters.ts";
import { ConnectionError, frameTypes } from "./http2/frames.ts";
import { HeaderReader } from "./http2/header-reader.ts";
import { indentJson } from "./json/indent-json.ts";
import { JsonStreamSplitter } from "./json/json-stream-splitter.ts";
import { readProtoJson } from "./json/proto-json-read.ts";

const mib = 1024 * 1024;
const readPut = (json: string) =>
  readProtoJson(json, "etcdserverpb.PutRequest", { ignoreUnknown: true, errorSpace: " " });

test("a JSON stream may contain long runs of whitespace and long scalars", () => {
  const splitter = new JsonStreamSplitter();
  const values = splitter.push(Buffer.from(`${" ".repeat(mib)}${"1".repeat(mib)} {}`));
  assert.deepEqual(
    values.map((value) => value.length),
    [2 * mib, 3],
  );
});

test("an unknown field may hold a long array", () => {
  assert.deepEqual(readPut(`{"unknown":[${"0,".repeat(200_000)}0]}`), {});
});

test("a body with more than a million values is rejected", () => {
  assert.throws(() => readPut(`{"unknown":[${"0,".repeat(1_000_000)}0]}`), {
    name: "GoJsonError",
    message: "the JSON has more than 1000000 values",
  });
});

test("a bytes field may hold many megabytes", () => {
  const { value } = readPut(`{"value":"${"AAAA".repeat(5 * mib)}"}`);
  assert.equal((value as Buffer).length, 15 * mib);
});

test("an error message quotes only the start of a huge value", () => {
  assert.throws(
    () => readPut(`{"lease":"${"9".repeat(mib)}"}`),
    ({ message }: Error) => /field lease: "9+\.\.\.$/.test(message) && message.length < 70_000,
  );
});

test("indenting keeps a string of many megabytes intact", () => {
  const text = JSON.stringify(`${"x".repeat(12 * mib)}"{`);
  assert.ok(indentJson(`[${text}]`, " ") === `[\n ${text}\n]`);
});

test("a query may repeat a parameter or a bracket many times", () => {
  assert.equal(readQuery("a&".repeat(300_000)).get("a")?.length, 300_000);
  const message = {};
  populateQuery(message, "etcdserverpb.PutRequest", readQuery(`key${"[".repeat(mib)}`), []);
  assert.deepEqual(message, {});
});

test("a header block may not be split into an unbounded number of frames", () => {
  const reader = new HeaderReader(16 * mib);
  const empty = { flag: 0, stream: 1, payload: Buffer.alloc(0) };
  reader.push({ ...empty, type: frameTypes.headers });
  const continuation = { ...empty, type: frameTypes.continuation };
  assert.throws(() => {
    for (let count = 0; count < 100_000; count++) reader.push(continuation);
  }, ConnectionError);
});
