import assert from "node:assert/strict";
import { test } from "node:test";
import { formatWideInt64 } from "./wide-int64.ts";

test("values that share a cache slot keep their own digits", () => {
  for (const value of [2n ** 62n, 2n ** 62n, 2n ** 62n + 1024n, 2n ** 61n + 1024n, -1024n]) {
    const bits = BigInt.asUintN(64, value);
    assert.equal(formatWideInt64(Number(bits & 0xffff_ffffn), Number(bits >> 32n)), `${value}`);
  }
});
