import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { startCluster } from "@leaderlab/cluster-core";
import { namedScenario, scenarioNames } from "./named-scenarios.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";

/** Scenarios whose outcome depends on the jitter in gRPC's backoff. The default seed must show it. */
const dependOnSeed = new Set(["three-leaders"]);

for (const name of scenarioNames()) {
  const scenario = namedScenario(name);
  assert.ok(scenario);
  test(`in simulation: ${scenario.title}`, async () => {
    for (const seed of dependOnSeed.has(name) ? [1] : getSeeds(2)) {
      const options = { runtime: "memory", seed, ...scenarioCluster(scenario) } as const;
      await using cluster = await startCluster(options);
      const { holds, verdicts } = await runScenario(scenario, cluster);
      assert.equal(scenario.scenario, name, "a scenario is named after its file");
      const wrong = verdicts.filter(({ problem }) => problem !== undefined);
      assert.ok(
        holds,
        [
          `LEADERLAB_SEED=${seed}`,
          ...wrong.map(({ expectation, problem }) => `${expectation}: ${problem}`),
        ].join("\n"),
      );
    }
  });
}
