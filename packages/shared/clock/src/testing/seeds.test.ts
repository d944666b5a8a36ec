import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeed, getSeeds, includesDefaultSeeds } from "./seeds.ts";

test("seeds count from 1, unless a variable moves, counts or lists them", () => {
  assert.deepEqual(getSeeds(3, {}), [1, 2, 3]);
  assert.deepEqual(getSeeds(3, { LEADERLAB_FIRST_SEED: "70" }), [70, 71, 72]);
  const range = { LEADERLAB_FIRST_SEED: "70", LEADERLAB_SEEDS: "2" };
  assert.deepEqual(getSeeds(3, range), [70, 71]);
  assert.deepEqual(getSeeds(3, { ...range, LEADERLAB_SEED: "7,9" }), [7, 9]);
  assert.deepEqual([getSeed({}), getSeed(range)], [1, 70]);
});

test("a value that would leave a test without valid seeds is refused by name", () => {
  assert.throws(() => getSeeds(3, { LEADERLAB_SEEDS: "0" }), /LEADERLAB_SEEDS has the value "0"/);
  assert.throws(() => getSeeds(3, { LEADERLAB_SEED: "7,x" }), /LEADERLAB_SEED has the value "x"/);
  assert.throws(() => getSeeds(3, { LEADERLAB_FIRST_SEED: "1.5" }), /LEADERLAB_FIRST_SEED/);
});

test("only seeds that cover 1 to the count include the default ones", () => {
  const includes = (...seeds: number[]) => includesDefaultSeeds(seeds, 2);
  assert.deepEqual([includes(1, 2, 3), includes(1), includes(2, 3)], [true, false, false]);
});
