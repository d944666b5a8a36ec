import assert from "node:assert/strict";
import { test } from "node:test";
import { DialBackoff, longestReconnectMs } from "./dial-backoff.ts";

/** A backoff whose random draws are all `draw`; `attempts` returns the seconds at which it dials in an outage. */
function setUp(draw: number) {
  let nowMs = 0;
  const backoff = new DialBackoff({ now: () => nowMs }, { nextFloat: () => draw });
  const attempts = (outageMs: number, callEveryMs = 100) => {
    const seconds: number[] = [];
    for (const startMs = nowMs; nowMs - startMs < outageMs; nowMs += callEveryMs) {
      if (!backoff.isWaiting) seconds.push((nowMs - startMs) / 1000);
      backoff.refused();
    }
    return seconds;
  };
  return { backoff, attempts };
}

test("each delay is 1.6 times the one before, however many calls fail in between", () => {
  assert.deepEqual(setUp(0.5).attempts(45_000), [0, 1, 2.6, 5.2, 9.3, 15.9, 26.3, 43.1]);
});

test("delays after the first vary by a fifth, and stop growing at two minutes", () => {
  assert.deepEqual(setUp(0).attempts(3000), [0, 1, 2.3]);
  const [before = 0, last = 0] = setUp(1).attempts(1_000_000, 1000).slice(-2);
  assert.deepEqual([last - before, longestReconnectMs], [144, 144_000]);
});

test("the delay also grows while no call waits", () => {
  assert.deepEqual(setUp(0.5).attempts(55_000, 10_000), [0, 10, 20, 30, 50]);
});

test("a connection resets the delay", () => {
  const { backoff, attempts } = setUp(0.5);
  attempts(45_000);
  backoff.connected();
  assert.deepEqual(attempts(3000), [0, 1, 2.6]);
});
