import assert from "node:assert/strict";
import { test } from "node:test";
import { ExponentialBackoff } from "./exponential-backoff.ts";

test("delays grow up to the maximum and start over after a reset", () => {
  const backoff = new ExponentialBackoff({ initialMs: 10, multiplier: 3, maxMs: 100 });
  assert.deepEqual(
    Array.from({ length: 5 }, () => backoff.next()),
    [10, 30, 90, 100, 100],
  );
  backoff.reset();
  assert.equal(backoff.next(), 10);
});
