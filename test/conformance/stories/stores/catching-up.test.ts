import assert from "node:assert/strict";
import { test } from "node:test";
import { readRecording } from "../recording.ts";
import { list } from "../values.ts";

/** Returns how many payments a shop has missed in each incident on real lnd. */
function countMissed(story: string, shop: string): readonly number[] {
  const recording = readRecording({ story, release: "0.22.0" });
  const steps = recording.filter(({ id }) => id.startsWith("catching_up/"));
  return steps.map(({ reply }) => list(reply, `missed.${shop}`).length);
}

test("on real lnd, the guide's steps for catching up miss no payment with either store", () => {
  assert.deepEqual(countMissed("key-value", "guide"), [0, 0, 0]);
  assert.deepEqual(countMissed("native-sql", "guide"), [0, 0, 0]);
});

test("a replay misses the first payments, and with native SQL also those after a crash", () => {
  assert.deepEqual(countMissed("key-value", "replay"), [2, 0, 0]);
  assert.deepEqual(countMissed("native-sql", "replay"), [2, 5, 0]);
});
