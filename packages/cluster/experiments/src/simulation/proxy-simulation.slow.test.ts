import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds, includesDefaultSeeds } from "@leaderlab/clock/testing";
import { drawSchedule } from "./chaos.ts";
import { simulate } from "./simulate.ts";

const minute = 60_000;
const shape = { nodes: 3, ttlSeconds: 5, durationMs: 8 * minute };

test("a proxy does not change the other faults of a simulation", () => {
  const options = { ...shape, seed: 4, profile: "chaos" } as const;
  const without = drawSchedule(options);
  const withProxy = drawSchedule({ ...options, hasProxy: true });
  const isOfProxy = (entry: object) => JSON.stringify(entry).includes("proxy");
  assert.deepEqual(
    withProxy.filter((entry) => !isOfProxy(entry)),
    without,
  );
  assert.ok(withProxy.some(isOfProxy));
});

test("during chaos no request reaches a follower through the proxy, and in the end it finds the leader", async () => {
  let turns = 0;
  const seeds = getSeeds(3);
  for (const seed of seeds) {
    const schedule = drawSchedule({ ...shape, seed, profile: "chaos", hasProxy: true });
    const options = { ...shape, seed, hasProxy: true };
    const onEvent = ({ kind }: { kind: string }) => {
      if (kind === "proxyTurned") turns += 1;
    };
    const { violations } = await simulate(options, schedule, { onEvent });
    assert.deepEqual(violations, [], `LEADERLAB_SEED=${seed}`);
  }
  if (includesDefaultSeeds(seeds, 3)) assert.ok(turns > 10, `it turned ${turns} times`);
});

test("a run with a proxy is repeatable with the same seed", async () => {
  const options = { ...shape, durationMs: 3 * minute, seed: 9, hasProxy: true };
  const schedule = drawSchedule({ ...options, profile: "chaos" });
  const [one, other] = [await simulate(options, schedule), await simulate(options, schedule)];
  assert.equal(one.hash, other.hash);
});
