import assert from "node:assert/strict";
import { test } from "node:test";
import { LineSplitter } from "./line-splitter.ts";
import { BodyTooLargeError, readBody } from "./read-body.ts";

function createSplitter(maxLineBytes: number) {
  const lines: string[] = [];
  const splitter = new LineSplitter(
    (line, truncated) => lines.push(truncated ? `${line}…` : line),
    maxLineBytes,
  );
  return { lines, splitter };
}

test("LineSplitter reports the same lines for every chunk size", () => {
  const input = Buffer.from("a\r\n\ngrüß\n12345678\n123456789abc\nlast");
  for (let size = 1; size <= input.length; size++) {
    const { lines, splitter } = createSplitter(8);
    for (let at = 0; at < input.length; at += size) splitter.push(input.subarray(at, at + size));
    splitter.end();
    assert.deepEqual(lines, ["a", "", "grüß", "12345678", "12345678…", "last"], `size ${size}`);
  }
});

test("LineSplitter reports an endless line once, without waiting for its end", () => {
  const { lines, splitter } = createSplitter(4);
  const chunk = Buffer.alloc(1024 * 1024, "x");
  splitter.push(chunk);
  assert.deepEqual(lines, ["xxxx…"]);
  for (let mib = 0; mib < 1024; mib++) splitter.push(chunk);
  splitter.end();
  assert.deepEqual(lines, ["xxxx…"]);
});

test("readBody accepts a body at the limit, and a missing one", async () => {
  assert.equal((await readBody(new Response("12345").body, 5)).toString(), "12345");
  assert.equal((await readBody(null, 5)).length, 0);
});

test("readBody stops reading at the first chunk over the limit", async () => {
  let chunksRead = 0;
  async function* endless() {
    for (;;) {
      chunksRead++;
      yield Buffer.alloc(2);
    }
  }
  await assert.rejects(readBody(endless(), 5), BodyTooLargeError);
  assert.equal(chunksRead, 3);
});
