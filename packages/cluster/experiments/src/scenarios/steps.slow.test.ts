import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { runScenario, scenarioCluster } from "./run-scenario.ts";
import { stepCases } from "./testing/step-cases.ts";

const runtimes = [{ runtime: "memory", seed: 1 }, { runtime: "sockets" }] as const;

for (const scenario of stepCases) {
  for (const options of runtimes) {
    test(`${options.runtime}: ${scenario.title}`, async () => {
      await using cluster = await startCluster({ ...options, ...scenarioCluster(scenario) });
      const { verdict, verdicts, missing } = await runScenario(scenario, cluster);
      assert.equal(verdict, "pass", JSON.stringify([verdicts, missing], null, 1));
      assert.doesNotMatch(JSON.stringify(cluster.timeline.events), /secret/);
    });
  }
}
