import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { JsonStreamSplitter } from "./json-stream-splitter.ts";

/** The values in these chunks, including the last one. */
function cut(...chunks: readonly string[]): string[] {
  const splitter = new JsonStreamSplitter();
  const values = chunks.flatMap((chunk) => splitter.push(Buffer.from(chunk)));
  const last = splitter.finish();
  return [...values, ...(last === undefined ? [] : [last])].map((value) => String(value).trim());
}

test("values follow each other with or without white space", () => {
  assert.deepEqual(cut('{"a":"}"}{"b":[1,{}]} "x" 12 true\n[]'), [
    '{"a":"}"}',
    '{"b":[1,{}]}',
    '"x"',
    "12",
    "true",
    "[]",
  ]);
  assert.deepEqual(cut(" \n\t"), []);
});

test("a value is returned as soon as it is complete, and a truncated one at the end", () => {
  const splitter = new JsonStreamSplitter();
  assert.deepEqual(splitter.push(Buffer.from('{"a":"\\"')), []);
  assert.deepEqual(splitter.push(Buffer.from('}"}{')).map(String), ['{"a":"\\"}"}']);
  assert.equal(String(splitter.finish()), "{");
  assert.equal(splitter.bufferedBytes, 1);
});

test("the chunk boundaries make no difference", async () => {
  const value = fc.json();
  await fc.assert(
    fc.property(fc.array(value, { maxLength: 4 }), fc.nat(20), (values, size) => {
      const text = Buffer.from(values.join("\n"));
      const chunks: string[] = [];
      for (let at = 0; at < text.length; at += size + 1) {
        chunks.push(text.subarray(at, at + size + 1).toString("latin1"));
      }
      const splitter = new JsonStreamSplitter();
      const found = chunks.flatMap((chunk) => splitter.push(Buffer.from(chunk, "latin1")));
      const last = splitter.finish();
      const all = last === undefined ? found : [...found, last];
      assert.deepEqual(
        all.map((one) => JSON.parse(String(one))),
        values.map((one) => JSON.parse(one)),
      );
    }),
  );
});
