import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { toStatementError } from "./postgres-failure.ts";
import { retryConflicts } from "./retry-conflicts.ts";

const conflict = () =>
  toStatementError({ severity: "ERROR", code: "40001", message: "could not serialize access" });

/** Makes every attempt fail. Returns the time of each attempt, and the result after an hour. */
async function attempts(fail: () => Error, chance: number) {
  const clock = createVirtualClock();
  const { signal } = new AbortController();
  const triedAtMs: number[] = [];
  const work = retryConflicts(
    async () => {
      triedAtMs.push(clock.now());
      throw fail();
    },
    { clock, signal, random: { nextFloat: () => chance } },
  );
  const failure = work.then(
    () => assert.fail("it got through"),
    (error: Error) => error.message,
  );
  await clock.advance(3_600_000);
  const waitsMs = triedAtMs.slice(1).map((ms, index) => ms - (triedAtMs[index] ?? 0));
  return { waitsMs, failure: await failure };
}

test("a transaction that keeps running into others is tried 50 times, with waits that double up to a second", async () => {
  const { waitsMs, failure } = await attempts(conflict, 0.5);
  assert.equal(waitsMs.length, 49);
  assert.deepEqual(waitsMs.slice(0, 7), [50, 100, 200, 400, 800, 1000, 1000]);
  assert.equal(failure, "db tx retries exceeded");
  assert.equal((await attempts(conflict, 0)).waitsMs[0], 25);
});

test("any other failure is not retried", async () => {
  const { waitsMs, failure } = await attempts(() => new Error("no such table"), 0.5);
  assert.deepEqual([waitsMs.length, failure], [0, "no such table"]);
});
