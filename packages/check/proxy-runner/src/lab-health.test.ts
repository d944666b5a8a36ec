import assert from "node:assert/strict";
import { test } from "node:test";
import type { Clock } from "@leaderlab/clock";
import { explainLabFailure, measureStalls } from "./lab-health.ts";

/** Fires the sampling timer after each of these intervals. */
function measure(intervalsMs: readonly number[]) {
  let nowMs = 0;
  let fire = () => {};
  const setTimer = (_delayMs: number, callback: () => void) => {
    fire = callback;
    return { cancel() {}, reset() {} };
  };
  const stop = measureStalls({ now: () => nowMs, setTimer } as unknown as Clock);
  for (const intervalMs of intervalsMs) {
    nowMs += intervalMs;
    fire();
  }
  return stop();
}

test("one long stall, or many short ones, is a failure of the lab", () => {
  assert.equal(explainLabFailure({}, [], measure([100, 120, 150, 100])), undefined);
  for (const intervals of [[...Array<number>(100).fill(100), 2100], Array<number>(9).fill(200)])
    assert.match(explainLabFailure({}, [], measure(intervals)) ?? "", /this machine was too busy/);
});
