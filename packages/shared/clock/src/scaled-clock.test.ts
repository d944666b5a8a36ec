import assert from "node:assert/strict";
import { test } from "node:test";
import { createScaledClock } from "./scaled-clock.ts";
import { createVirtualClock } from "./virtual-clock.ts";

function lab() {
  const base = createVirtualClock();
  const clock = createScaledClock(base);
  const fired: number[] = [];
  const timer = (delayMs: number) => clock.setTimer(delayMs, () => fired.push(clock.now()));
  return { base, clock, fired, timer };
}

test("by default it runs like the clock that it follows", async () => {
  const { base, clock, fired, timer } = lab();
  timer(30);
  timer(10);
  await base.advance(20);
  assert.deepEqual([clock.now(), clock.unixNow() - base.unixNow(), fired], [20, 0, [10]]);
  await base.advance(10);
  assert.deepEqual(fired, [10, 30]);
});

test("ten times as fast, a timer fires after a tenth of the time", async () => {
  const { base, clock, fired, timer } = lab();
  timer(1000);
  clock.setSpeed(10);
  await base.advance(99);
  assert.deepEqual([clock.now(), fired], [990, []]);
  await base.advance(1);
  assert.deepEqual(fired, [1000]);
  clock.setSpeed(1);
  await base.advance(5);
  assert.equal(clock.now(), 1005, "what has passed has passed at the old speed");
});

test("while it is stopped no timer fires, and a timer then continues with the time it had left", async () => {
  const { base, clock, fired, timer } = lab();
  timer(10);
  await base.advance(4);
  clock.setSpeed(0);
  await base.advance(1000);
  assert.deepEqual([clock.now(), fired, base.pending], [4, [], 0]);
  clock.setSpeed(1);
  await base.advance(5);
  assert.deepEqual(fired, []);
  await base.advance(1);
  assert.deepEqual(fired, [10]);
});

test("a stopped clock can be advanced like a virtual one, a running one cannot", async () => {
  const { clock, fired, timer } = lab();
  await assert.rejects(clock.advance(10), /time runs automatically/);
  clock.setSpeed(0);
  timer(20);
  timer(10);
  clock.setTimer(5, () => timer(7));
  await clock.advance(15);
  assert.deepEqual([clock.now(), fired], [15, [10, 12]]);
  await clock.advance(5);
  assert.deepEqual(fired, [10, 12, 20]);
});

test("a cancelled timer never fires, and a speed out of range is refused", async () => {
  const { base, clock, fired, timer } = lab();
  timer(10).cancel();
  await base.advance(20);
  assert.deepEqual([fired, base.pending], [[], 0]);
  for (const speed of [-1, 1001, Number.NaN]) {
    assert.throws(() => clock.setSpeed(speed), RangeError);
  }
});

test("a timer that keeps resetting itself without a delay does not starve other work", async () => {
  const { base, clock } = lab();
  let turns = 0;
  const again = () => {
    turns += 1;
    if (turns < 5) clock.setTimer(0, again);
  };
  clock.setTimer(0, again);
  await base.advance(0);
  assert.equal(turns, 5);
});

test("a stopped clock can be moved timer by timer, a running one cannot", async () => {
  const { clock, fired, timer } = lab();
  await assert.rejects(clock.step(), /time runs automatically/);
  clock.setSpeed(0);
  timer(20);
  timer(10);
  assert.equal(await clock.step(), true);
  assert.deepEqual([clock.now(), fired], [10, [10]]);
  await clock.step();
  assert.deepEqual(fired, [10, 20]);
  assert.equal(await clock.step(), false);
});

test("a timer that is reset fires at its new time", async () => {
  const base = createVirtualClock();
  const clock = createScaledClock(base);
  const fired: number[] = [];
  const timer = clock.setTimer(10, () => fired.push(clock.now()));
  timer.reset(20);
  await base.advance(25);
  timer.reset(5);
  await base.advance(5);
  assert.deepEqual(fired, [20, 30]);
});

/** A clock on a machine whose wall clock can jump, as it does after sleep or when it is set. */
function onMachine() {
  const machine = createVirtualClock();
  let jumpMs = 0;
  const unixNow = () => machine.unixNow() + jumpMs;
  const clock = createScaledClock({
    now: () => machine.now(),
    unixNow,
    setTimer: (delayMs, callback) => machine.setTimer(delayMs, callback),
    sleep: (delayMs, signal) => machine.sleep(delayMs, signal),
  });
  const jump = (ms: number) => {
    jumpMs += ms;
  };
  return { machine, clock, jump, lead: () => clock.unixNow() - unixNow() };
}

for (const jumpMs of [8 * 3_600_000, -3_600_000]) {
  test(`wall-clock time follows a jump of ${jumpMs} ms at once, and timers do not`, async () => {
    const { machine, clock, jump, lead } = onMachine();
    const fired: number[] = [];
    clock.setTimer(1000, () => fired.push(clock.now()));
    jump(jumpMs);
    assert.deepEqual([lead(), clock.now()], [0, 0]);
    await machine.advance(1000);
    assert.deepEqual([lead(), fired], [0, [1000]]);
  });

  test(`a jump of ${jumpMs} ms keeps what was advanced, and waits for a pause to end`, async () => {
    const { clock, jump, lead } = onMachine();
    jump(jumpMs);
    clock.setSpeed(0);
    await clock.advance(5000);
    assert.equal(lead(), 5000);
    const pausedAtMs = clock.unixNow();
    jump(jumpMs);
    assert.equal(clock.unixNow(), pausedAtMs);
    clock.setSpeed(1);
    assert.equal(lead(), 5000);
  });
}

test("a repeating timer that is due at the end of an advance fires despite rounding", async () => {
  const { clock } = lab();
  clock.setSpeed(0);
  let count = 0;
  const timer = clock.setTimer(0.1, () => {
    count++;
    timer.reset(0.1);
  });
  await clock.advance(0.3);
  assert.equal(count, 3);
});
