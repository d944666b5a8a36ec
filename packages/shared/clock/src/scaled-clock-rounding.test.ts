import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "./random.ts";
import { createScaledClock } from "./scaled-clock.ts";
import { createVirtualClock } from "./virtual-clock.ts";

test("rounding never sets the clock back while it leaves out a stall", () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = createSeededRandom(seed);
    let baseMs = random.nextFloat() / 3;
    const virtual = createVirtualClock();
    const clock = createScaledClock({
      now: () => baseMs,
      unixNow: () => baseMs,
      setTimer: (...args) => virtual.setTimer(...args),
      sleep: (...args) => virtual.sleep(...args),
    });
    clock.skipStandstills(() => {});
    clock.setTimer(60_000, () => {});
    for (let count = 0, lastMs = clock.now(); count < 50; count++) {
      baseMs += 1000 ** random.nextFloat() / 3;
      const nowMs = clock.now();
      assert.ok(nowMs >= lastMs, `seed ${seed}: from ${lastMs} to ${nowMs}`);
      lastMs = nowMs;
    }
  }
});
