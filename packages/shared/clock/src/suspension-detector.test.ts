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
  return { machine, process, clock, reported, fired, stopFor, sleepFor, unixError };
}

test("time in which the process was stopped does not count, and is reported once", async () => {
  const { machine, clock, reported, fired, stopFor, unixError } = lab();
  await machine.advance(1000);
  await stopFor(6000);
  assert.deepEqual([clock.now(), reported, fired, unixError()], [1040, [6000], [], 0]);
  await machine.advance(1959);
  assert.deepEqual(fired, []);
  await machine.advance(1);
  assert.deepEqual([fired, reported], [[3000], [6000]]);
});

test("at most 40 ms pass between two ticks, however short the stalls are", async () => {
  for (const [stallMs, countedMs] of [
    [30, 30],
    [45, 40],
    [900, 40],
  ] as const) {
    const { clock, reported, fired, stopFor, unixError } = lab();
    for (let stall = 0; stall < 20; stall++) await stopFor(stallMs);
    assert.deepEqual([clock.now(), reported, fired, unixError()], [20 * countedMs, [], [], 0]);
  }
});

test("synchronous work that sets timers does not keep the clock running", async () => {
  const { machine, process, clock } = lab();
  process.pause();
  for (let piece = 0; piece < 100; piece++) {
    await machine.advance(15);
    clock.setTimer(1, () => {}).cancel();
  }
  assert.equal(clock.now(), 40);
});

test("while a machine sleeps its clocks stop, except for the time of day, and that is reported, too", async () => {
  const { machine, clock, reported, sleepFor, unixError } = lab();
  await machine.advance(1000);
  sleepFor(3_600_000);
  await machine.advance(260);
  assert.deepEqual([clock.now(), reported, unixError()], [1260, [3_600_000], 0]);
});

test("ten times as fast, a stall counts no more than at normal speed", async () => {
  const { machine, clock, reported, stopFor } = lab();
  clock.setSpeed(10);
  await machine.advance(100);
  await stopFor(500);
  assert.deepEqual([clock.now(), reported], [1040, []]);
});

test("a clock on which nothing waits counts all of its time", async () => {
  const { machine, clock, reported } = lab();
  await machine.advance(3000);
  await machine.advance(60_000);
  assert.deepEqual([clock.now(), reported], [63_000, []]);
});

test("a change of speed during a stall does not set the clock back", async () => {
  const { machine, process, clock } = lab();
  process.pause();
  await machine.advance(100);
  clock.setSpeed(2);
  assert.equal(clock.now(), 40);
});
