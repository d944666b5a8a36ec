import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { trimMemoryWhenIdle } from "./idle-memory.ts";

const [on, off] = ["--optimize-for-size", "--no-optimize-for-size"];

test("V8 is asked for memory for some seconds after work, and not while there is work", async () => {
  const clock = createVirtualClock();
  const flags: string[] = [];
  let usedMs = 0;
  const end = trimMemoryWhenIdle({
    clock,
    cpuMs: () => usedMs,
    setFlag: (flag) => flags.push(flag),
  });
  const during = async (seconds: number, cpuMsPerSecond: number) => {
    flags.length = 0;
    for (let second = 0; second < seconds; second += 1) {
      usedMs += cpuMsPerSecond;
      await clock.advance(1000);
    }
    return [...flags];
  };
  assert.deepEqual(await during(20, 10), [], "nothing to save without work");
  assert.deepEqual(await during(20, 900), []);
  assert.deepEqual(await during(4, 0), [], "a short pause does not slow the next burst");
  assert.deepEqual(await during(4, 900), []);
  assert.deepEqual(await during(8, 0), [on]);
  assert.deepEqual(await during(4, 900), [off], "work comes first");
  assert.deepEqual(await during(60, 0), [on, off], "once is enough");
  end();
  assert.deepEqual(await during(20, 900), []);
  assert.deepEqual(await during(20, 0), []);
});

test("200 ms of processor time in 2 s is work, after which memory is saved for 10 s", async () => {
  const changesAfter = async (workMs: number) => {
    const clock = createVirtualClock();
    const changes: [number, string][] = [];
    const cpuMs = () => (clock.now() === 0 ? 0 : workMs);
    trimMemoryWhenIdle({ clock, cpuMs, setFlag: (flag) => changes.push([clock.now(), flag]) });
    await clock.advance(30_000);
    return changes;
  };
  assert.deepEqual(await changesAfter(199), []);
  assert.deepEqual(await changesAfter(200), [
    [8000, on],
    [18_000, off],
  ]);
});
