import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock } from "./host-clock.ts";
import { createScaledClock } from "./scaled-clock.ts";
import { createVirtualClock } from "./virtual-clock.ts";

/** A clock in a process that can be stopped, on a machine that can sleep. */
function lab() {
  const machine = createVirtualClock();
  const process = createHostClock(machine);
  let sleptMs = 0;
  const clock = createScaledClock({
    now: () => process.now(),
    unixNow: () => machine.unixNow() + sleptMs,
    setTimer: (delayMs, callback) => process.setTimer(delayMs, callback),
    sleep: (delayMs, signal) => process.sleep(delayMs, signal),
  });
  const reported: number[] = [];
  clock.skipStandstills((durationMs) => reported.push(durationMs));
  const fired: number[] = [];
  clock.setTimer(3000, () => fired.push(clock.now()));
  const stopFor = async (ms: number) => {
    process.pause();
    await machine.advance(ms);
    process.resume();
    await machine.advance(0);
  };
  const sleepFor = (ms: number) => {
    sleptMs += ms;
  };
  const unixError = () => clock.unixNow() - machine.unixNow() - sleptMs;
  return { machine, clock, reported, fired, stopFor, sleepFor, unixError };
}

test("time in which the process was stopped does not count, and is reported once", async () => {
  const { machine, clock, reported, fired, stopFor, unixError } = lab();
  await machine.advance(1000);
  await stopFor(6000);
  assert.deepEqual([clock.now(), reported, fired, unixError()], [1000, [6000], [], 0]);
  await machine.advance(1999);
  assert.deepEqual(fired, []);
  await machine.advance(1);
  assert.deepEqual([fired, reported], [[3000], [6000]]);
});

test("a delay of up to a second is ordinary scheduling: the clock is not slowed", async () => {
  const { machine, clock, reported, stopFor } = lab();
  for (let delay = 0; delay < 20; delay++) {
    await stopFor(1000);
    await machine.advance(10);
  }
  assert.deepEqual([clock.now(), reported], [machine.now(), []]);
});

test("while a machine sleeps its clocks stop, except for the time of day, and that is reported, too", async () => {
  const { machine, clock, reported, sleepFor, unixError } = lab();
  await machine.advance(1000);
  sleepFor(3_600_000);
  await machine.advance(250);
  assert.deepEqual([clock.now(), reported, unixError()], [1250, [3_600_000], 0]);
});

test("ten times as fast, half a second is a standstill: five seconds would have passed in it", async () => {
  const { machine, clock, reported, stopFor } = lab();
  clock.setSpeed(10);
  await machine.advance(100);
  await stopFor(500);
  assert.deepEqual([clock.now(), reported], [1000, [500]]);
});

test("a clock on which nothing waits counts all of its time", async () => {
  const { machine, clock, reported } = lab();
  await machine.advance(3000);
  await machine.advance(60_000);
  assert.deepEqual([clock.now(), reported], [63_000, []]);
});
