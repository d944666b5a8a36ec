import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { addFastPaths } from "./fast-buffer.ts";

// The slash selects the package instead of Node's own module.
const Polyfill: BufferConstructor = createRequire(import.meta.url)("buffer/").Buffer;
addFastPaths(Polyfill);

const everyByte = Array.from({ length: 256 }, (_, byte) => byte);
const texts = ["", "lnd", "é€😀", String.fromCharCode(...everyByte), "x".repeat(9000), "00fFzz1"];

/** Asserts that `work` gives the same result as with Node's Buffer. */
function assertLikeNode(work: (Class: BufferConstructor) => unknown): void {
  assert.equal(JSON.stringify(work(Polyfill)), JSON.stringify(work(Buffer)));
}

test("text is encoded and decoded as in Node", () => {
  for (const text of texts) {
    for (const encoding of [undefined, "latin1", "utf8", "hex"] as const) {
      assertLikeNode((Class) => {
        const bytes = Class.from(text, encoding);
        return [
          bytes,
          bytes.toString("latin1"),
          bytes.toString("latin1", 1, 3),
          bytes.toString("hex"),
          encoding === "latin1" || bytes.toString(),
        ];
      });
    }
  }
});

test("buffers are joined and sorted as in Node", () => {
  assertLikeNode((Class) => {
    const parts = [...texts, "ln", "lnd"].map((text) => Class.from(text));
    return [
      Class.concat([...parts, Uint8Array.of(7)]),
      Class.concat(parts, 4),
      Class.concat([]),
      parts.toSorted(Class.compare),
    ];
  });
  assert.throws(() => Polyfill.concat(["text"] as never), TypeError);
  assert.throws(() => Polyfill.allocUnsafe(-1), RangeError);
});

test("a copy has its own bytes, and a subarray shares them, even across pools", () => {
  assertLikeNode((Class) => {
    const original = Class.from(everyByte);
    const copies = everyByte.map((length) => Class.from(original.subarray(0, length)));
    for (const copy of copies) copy.subarray(1, -1).fill(copy.length);
    const view = original.subarray(1).subarray(1, 5);
    return [original, copies, Class.isBuffer(view), view instanceof Class, view.readUInt32BE(0)];
  });
});
