import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { advanceUntilSettled, serverTime } from "./server-time.ts";
import { createTicker } from "./ticker.ts";

test("time has a mode for each speed, and only stopped time can be advanced", async () => {
  const time = serverTime();
  const modes = [2, 1, 0].map((speed) => {
    time.setSpeed(speed);
    return time.mode;
  });
  assert.deepEqual(modes, ["scaled", "real", "paused"]);
  assert.equal(serverTime(time.clock).mode, "paused");
  const before = time.clock.now();
  await advanceUntilSettled(time, time.clock.sleep(10));
  assert.equal(Math.round(time.clock.now() - before), 50);
  const { now, unixNow, setTimer, sleep } = createVirtualClock();
  const foreign = serverTime({ now, unixNow, setTimer, sleep });
  await assert.rejects(foreign.advance(1), /advance: the clock that was given cannot do that/);
  assert.throws(() => foreign.setSpeed(0), /setSpeed: the clock/);
  assert.equal(
    await advanceUntilSettled(
      foreign,
      settle().then(() => "done"),
    ),
    "done",
  );
});

test("a ticker has one timer for the earliest deadline, and none when nothing is due or it has stopped", async () => {
  const clock = createVirtualClock();
  const ticks: number[] = [];
  let deadline: number | undefined;
  const advance = (nowMs: number) => {
    ticks.push(nowMs);
    if (deadline !== undefined && deadline <= nowMs) deadline = undefined;
  };
  const ticker = createTicker({ advance, nextDeadline: () => deadline }, clock);
  const timersFor = (next: number | undefined) => {
    deadline = next;
    ticker.arm();
    return clock.pending;
  };
  assert.deepEqual([30, undefined, 30, 10, 20].map(timersFor), [1, 0, 1, 1, 1]);
  await clock.advance(100);
  assert.deepEqual(ticks, [10, 20], "a postponed deadline is looked up at its old time");
  timersFor(200);
  ticker.stop();
  assert.deepEqual([clock.pending, timersFor(150)], [0, 0]);
});
