import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { DialBackoff } from "./dial-backoff.ts";
import { connectivity } from "./grpc-calls.ts";
import { keepConnected } from "./keep-connected.ts";

/** Watches a channel that is connected at first, with a backoff that has no jitter. */
function watchChannel({ earlyMs = 0 } = {}) {
  const clock = createVirtualClock();
  const backoff = new DialBackoff(clock, { nextFloat: () => 0.5 });
  const watchers: (() => void)[] = [];
  let state: number = connectivity.ready;
  const channel = {
    getConnectivityState: () => state,
    watchConnectivityState: (_state: number, _deadline: number, callback: () => void) =>
      void watchers.push(callback),
    close() {},
  };
  const setState = async (next: number) => {
    state = next;
    for (const watcher of watchers.splice(0)) watcher();
    await settle();
  };
  const stop = keepConnected(channel, backoff, {
    setTimer: (delayMs, callback) => clock.setTimer(Math.max(1, delayMs - earlyMs), callback),
  });
  return { clock, backoff, setState, stop };
}

test("the backoff grows during an outage without any call, and starts over after it", async () => {
  const { clock, backoff, setState } = watchChannel();
  await setState(connectivity.transientFailure);
  await clock.advance(32_000);
  await setState(connectivity.ready);
  assert.equal(Math.round(backoff.remainingMs / 1000), 11);
  await clock.advance(12_000);
  assert.equal(backoff.isWaiting, false);
  await setState(connectivity.transientFailure);
  assert.equal(backoff.remainingMs, 1000);
});

test("the backoff also starts over if a timer fires slightly early, as Node's do", async () => {
  const { clock, backoff, setState } = watchChannel({ earlyMs: 0.5 });
  await setState(connectivity.transientFailure);
  await setState(connectivity.ready);
  await clock.advance(600_000);
  await setState(connectivity.transientFailure);
  assert.equal(backoff.remainingMs, 1000);
});

test("a closed client stops redialing", async () => {
  const { clock, backoff, setState, stop } = watchChannel();
  await setState(connectivity.transientFailure);
  stop();
  await clock.advance(32_000);
  assert.equal(backoff.isWaiting, false);
});
