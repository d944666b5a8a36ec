import assert from "node:assert/strict";
import { test } from "node:test";
import { itemsPerTurn, mapInTurns, workInTurns } from "./turns.ts";
import { createVirtualClock } from "./virtual-clock.ts";

/** How many turns the event loop has made when some work is done. */
async function turnsOf(work: Promise<unknown>): Promise<number> {
  let turns = 0;
  let isDone = false;
  const count = () => {
    turns += 1;
    if (!isDone) setImmediate(count);
  };
  setImmediate(count);
  await work;
  isDone = true;
  return turns;
}

const numbers = Array.from({ length: 10 * itemsPerTurn }, (_value, index) => index);

test("a long list is mapped in several turns of the event loop, a short one at once", async () => {
  const doubled = mapInTurns(numbers, (number) => 2 * number);
  assert.equal(await turnsOf(doubled), 9);
  assert.deepEqual(
    await doubled,
    numbers.map((number) => 2 * number),
  );
  assert.equal(await turnsOf(mapInTurns(numbers.slice(0, itemsPerTurn), String)), 0);
});

test("work in steps resolves with its result, and rejects with its error", async () => {
  function* count(limit: number) {
    for (let steps = 0; ; steps += 1) {
      if (steps === limit) return steps;
      if (steps === 7) throw new RangeError("seven");
      yield;
    }
  }
  assert.equal(await workInTurns(count(6), 2), 6);
  assert.ok((await turnsOf(workInTurns(count(6), 2))) >= 2);
  await assert.rejects(workInTurns(count(8), 2), { message: "seven" });
});

test("a virtual clock stands still while work waits for its next turn", async () => {
  for (const settle of ["turn", "microtasks"] as const) {
    const clock = createVirtualClock(0, { settle });
    const ends: number[] = [];
    clock.setTimer(5, () => mapInTurns(numbers, String).then(() => ends.push(clock.now())));
    clock.setTimer(6, () => {});
    await clock.advance(10);
    assert.deepEqual(ends, [5]);
  }
});
