import assert from "node:assert/strict";
import { test } from "node:test";
import { takenOutMs } from "./proxy-detection.ts";

test("a check that hangs delays the next one, so each failure costs its timeout and an interval", () => {
  const envoy = { intervalMs: 10_000, timeoutMs: 5000, failures: 3 };
  assert.equal(takenOutMs(envoy), 45_000);
  const haproxy = { intervalMs: 2000, fastIntervalMs: 500, timeoutMs: 2000, failures: 3 };
  assert.equal(takenOutMs(haproxy), 9000);
  assert.equal(takenOutMs({ intervalMs: 1000, timeoutMs: 200, failures: 1 }), 1200);
});
