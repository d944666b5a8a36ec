import assert from "node:assert/strict";
import { test } from "node:test";
import { HeartbeatClock } from "./heartbeat-clock.ts";
import { createVirtualClock } from "./virtual-clock.ts";

test("a suspension postpones timers and monotonic time, but not the time of day", async () => {
  const base = createVirtualClock(0);
  const clock = new HeartbeatClock(base);
  const fired: string[] = [];
  const setTimer = (name: string, delayMs: number) =>
    clock.setTimer(delayMs, () => fired.push(`${name} ${clock.now()} ${clock.unixNow()}`));
  setTimer("before", 100);
  const canceled = setTimer("canceled", 100);
  await base.advance(30);
  const resume = clock.suspend();
  setTimer("during", 10);
  canceled.cancel();
  assert.equal(base.pending, 0);
  await base.advance(5000);
  resume();
  await base.advance(1000);
  assert.deepEqual(fired, ["during 40 5040", "before 100 5100"]);
});

test("rounding neither sets the clock back nor fires a timer early", async () => {
  const base = createVirtualClock();
  const clock = new HeartbeatClock(base);
  for (let round = 1; round <= 200; round++) {
    const beforeMs = clock.now();
    const slept = clock.sleep(1 / 3).then(() => clock.now());
    const resume = clock.suspend();
    await base.advance((round * 1e6) / 7);
    resume();
    assert.ok(clock.now() >= beforeMs);
    await base.step();
    assert.ok((await slept) >= beforeMs + 1 / 3);
  }
});
