import assert from "node:assert/strict";
import { test } from "node:test";
import { assertFitsInHeap, HeapLimitError, maxContentBytes } from "./heap-limit.ts";

const mebibyte = 1024 ** 2;

test("etcd's default quota fits the heap that Node takes on a machine with 16 GiB", () => {
  assert.ok(maxContentBytes(4192 * mebibyte) > 2 ** 31);
});

test("in a small heap, content leaves room for the program and its requests", () => {
  assert.equal(Math.round(maxContentBytes(192 * mebibyte) / mebibyte), 56);
  assert.ok(maxContentBytes(20 * mebibyte) > 0);
});

test("a state that does not fit is refused, with the heap that it needs", () => {
  assertFitsInHeap([1e6, 1e6], 2.1e6);
  assert.throws(
    () => assertFitsInHeap(new Array(70).fill(mebibyte), 56 * mebibyte),
    (error) => {
      assert.ok(error instanceof HeapLimitError);
      assert.equal(error.neededMegabytes, 117);
      const heapBytes = (error.neededMegabytes + 96) * mebibyte;
      assertFitsInHeap(new Array(70).fill(mebibyte), maxContentBytes(heapBytes));
      return true;
    },
  );
});

test("content gets 70 % of the heap beyond 112 MiB, and a restored state a tenth more", () => {
  assert.equal(maxContentBytes(112 * mebibyte + 100_000_000), 70_000_000);
  // Each record takes 150 bytes besides its own.
  assertFitsInHeap([400, 400], 1000);
  assert.throws(() => assertFitsInHeap([400, 401], 1000), HeapLimitError);
});
