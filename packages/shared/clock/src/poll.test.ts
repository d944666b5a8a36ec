import assert from "node:assert/strict";
import { test } from "node:test";
import { poll } from "./poll.ts";
import { createVirtualClock } from "./virtual-clock.ts";

test("poll resolves with the first result, even a zero, and tries once more at the timeout", async () => {
  const clock = createVirtualClock();
  const findAt = (ms: number) => poll(clock, () => clock.now() >= ms && 0, { timeoutMs: 100 });
  const results = Promise.all([0, 100, 101].map(findAt));
  await clock.advance(1000);
  assert.deepEqual(await results, [0, 0, undefined]);
});

test("poll doubles its pause up to maxIntervalMs", async () => {
  const clock = createVirtualClock();
  const attemptTimes: number[] = [];
  const find = () => void attemptTimes.push(clock.now());
  const polling = poll(clock, find, { timeoutMs: 100, intervalMs: 10, maxIntervalMs: 30 });
  await clock.advance(1000);
  await polling;
  assert.deepEqual(attemptTimes, [0, 10, 30, 60, 90, 120]);
});

test("poll rejects with the signal's reason", async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const polling = poll(createVirtualClock(), () => false, { timeoutMs: 100, signal });
  controller.abort(new Error("stopped"));
  await assert.rejects(polling, /stopped/);
});
