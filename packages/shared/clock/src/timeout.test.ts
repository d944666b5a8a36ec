import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { abortable, ignoreTimeout, withTimeout } from "./timeout.ts";
import { createVirtualClock } from "./virtual-clock.ts";

const never = new Promise<never>(() => {});

test("work that ends in time gives its result, and slower work times out", async () => {
  const clock = createVirtualClock();
  const waits = [9, 11].flatMap((ms) => [
    withTimeout(clock, 10, (signal) => clock.sleep(ms, signal).then(() => ms)),
    withTimeout(
      clock,
      10,
      clock.sleep(ms).then(() => ms),
    ),
  ]);
  const results = Promise.all(waits.map((wait) => wait.catch(ignoreTimeout)));
  await clock.advance(20);
  assert.deepEqual(await results, [9, 9, undefined, undefined]);
});

test("a timeout can have its own error, and other errors are not ignored", async () => {
  const clock = createVirtualClock();
  const wait = withTimeout(clock, 5, never, { createError: () => new Error("still going") });
  const rejected = assert.rejects(wait.catch(ignoreTimeout), /still going/);
  await clock.advance(5);
  await rejected;
});

test("a signal ends a wait with its reason, even if it aborted before", async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const wait = () => [
    abortable(never, signal),
    withTimeout(createVirtualClock(), 5, never, { signal }),
  ];
  const early = wait();
  controller.abort(new Error("stopped"));
  await Promise.all([...early, ...wait()].map((promise) => assert.rejects(promise, /stopped/)));
});

test("finished work leaves neither a timer nor a listener behind", async () => {
  const clock = createVirtualClock();
  const { signal } = new AbortController();
  const workSignal = await withTimeout(clock, 5, async (given) => given, { signal });
  assert.equal(await abortable(Promise.resolve(1), signal), 1);
  await clock.advance(5);
  assert.deepEqual([workSignal.aborted, getEventListeners(signal, "abort")], [false, []]);
});
