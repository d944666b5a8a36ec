import assert from "node:assert/strict";
import { test } from "node:test";
import { plantedBugs } from "../../packages/cluster/core/src/testing/planted-bugs.ts";
import { drawSchedule } from "../../packages/cluster/experiments/src/simulation/chaos.ts";
import { describeScheduledFault } from "../../packages/cluster/experiments/src/simulation/scheduled-fault.ts";
import {
  type FailingRun,
  shrink,
} from "../../packages/cluster/experiments/src/simulation/shrink.ts";
import {
  type SimulationOptions,
  simulate,
} from "../../packages/cluster/experiments/src/simulation/simulate.ts";

const shape = { nodes: 3, ttlSeconds: 5, durationMs: 300_000 };

/**
 * For each bug, a seed that triggers it and shrinks quickly. Searching from seed 1 takes minutes.
 */
const findingSeeds: { readonly [bug: string]: number } = {
  "a lease that runs out leaves its keys behind": 1,
  "an answered keep-alive does not renew the lease": 2,
  "leases keep only what was left of them after a restart": 32,
  "the last write before a restart is lost": 6,
  "a watch that is resumed misses the first event that it catches up with": 6,
  "a contender overlooks the one right before it": 1,
  "a resignation deletes the keys of all": 4,
};

/** LEADERLAB_SEEDS=N searches seeds 1 to N for each bug, with no limit on shrinking. */
const hunted = Number(process.env["LEADERLAB_SEEDS"] ?? 0);
const shrinking = hunted > 0 ? {} : { maxRuns: 24 };
const runner = "node scripts/run-tests.mjs";
const hunt = `LEADERLAB_SEEDS=40 ${runner} test/simulation/planted-bugs.slow.test.ts`;
const maxSpans = hunted > 0 ? 4 : 3;

for (const planted of plantedBugs) {
  // Shrinking takes dozens of runs, so by default it is tested only with the first bug.
  const isShrunk = hunted > 0 || planted === plantedBugs[0];
  const shrinks = isShrunk ? ", and shrinks the schedule" : "";
  test(`a sweep finds that ${planted.name}, names ${planted.breaks}${shrinks}`, async (t) => {
    const known = findingSeeds[planted.name];
    const seeds = hunted > 0 ? Array.from({ length: hunted }, (_, at) => at + 1) : [known ?? 1];
    const found = await firstFailure(seeds);
    assert.ok(found, `not found with seed ${seeds.join()}; to find one that does: ${hunt}`);
    assert.equal(found.violation.invariant, planted.breaks, found.violation.message);
    const small = isShrunk ? await shrink(found, { planted, ...shrinking }) : found;
    const shown = small.schedule.map(describeScheduledFault).join("\n");
    t.diagnostic(`seed ${found.options.seed}: ${small.schedule.length} span(s) ${shown}`);
    const isShort = !isShrunk || small.schedule.length <= maxSpans;
    assert.ok(isShort, `the shortest schedule is long:\n${shown}`);
    assert.equal(small.violation.invariant, planted.breaks);
    const { violations } = await simulate(small.options, small.schedule);
    assert.deepEqual(violations, [], "without the planted bug the same run breaks nothing");
  });

  async function firstFailure(seeds: readonly number[]): Promise<FailingRun | undefined> {
    for (const seed of seeds) {
      const options: SimulationOptions = { ...shape, seed };
      const schedule = drawSchedule({ ...options, profile: "chaos" });
      const { violations } = await simulate(options, schedule, { planted });
      const [violation] = violations;
      if (violation !== undefined) return { options, schedule, violation };
    }
    return undefined;
  }
}
