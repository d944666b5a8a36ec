import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { CpuMeter } from "./cpu-meter.ts";

/** Measures a minute of a process whose threads each wait for this share of the time. */
async function measure(shares: readonly number[]) {
  const clock = createVirtualClock();
  const readWaits = () => new Map(shares.map((share, id) => [id, 5000 + share * clock.now()]));
  const meter = new CpuMeter(clock, readWaits);
  meter.track(1);
  await clock.advance(60_000);
  return meter.stop();
}

test("small waits add up neither over a long run nor over many threads", async () => {
  assert.deepEqual(await measure([0.1, 0.1, 0.1, 0.1]), { waitMs: 1000, isStarved: false });
});

test("a process is starved if any one of its threads is", async () => {
  assert.deepEqual(await measure([0, 0.5]), { waitMs: 5000, isStarved: true });
});
