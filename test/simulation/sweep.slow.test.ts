import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { describeScheduledFault, drawSchedule, simulate } from "@leaderlab/experiments";

const seeds = getSeeds(8);

test(`with any faults, no invariant is violated: ${seeds.length} seeds`, async () => {
  for (const seed of seeds) {
    const ttlSeconds = [2, 5, 10, 30][seed % 4] ?? 5;
    const options = { seed, nodes: 2 + (seed % 5), ttlSeconds, durationMs: 240_000 };
    const schedule = drawSchedule({ ...options, profile: "chaos" });
    const { violations } = await simulate(options, schedule);
    const [first] = violations;
    if (first === undefined) continue;
    const faults = schedule.filter(({ atMs }) => atMs <= first.atMs).map(describeScheduledFault);
    const { nodes } = options;
    assert.fail(
      `LEADERLAB_SEED=${seed} breaks ${first.invariant} after ${(first.atMs / 1000).toFixed(1)} s: ${first.message}\n` +
        `${faults.join("\n")}\nshrunk: npx --no leaderlab sim --seed=${seed} --nodes=${nodes} ` +
        `--ttl=${ttlSeconds} --for=240s`,
    );
  }
});

test("the same seed gives the same timeline twice, and a different seed gives a different one", async () => {
  const hashOf = async (seed: number) => {
    const options = { seed, nodes: 4, ttlSeconds: 5, durationMs: 120_000 };
    const { hash } = await simulate(options, drawSchedule({ ...options, profile: "chaos" }));
    return hash;
  };
  const first = await hashOf(7);
  assert.equal(await hashOf(7), first);
  assert.notEqual(await hashOf(8), first);
});
