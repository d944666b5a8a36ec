import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { runScenario, scenarioCluster } from "@leaderlab/experiments";
import { readScenario } from "@leaderlab/experiments/scenarios";

const folder = new URL("held-out/", import.meta.url);

for (const name of readdirSync(folder)) {
  test(`${name}: the expectations that held on real lnd hold in memory`, async () => {
    const scenario = readScenario(readFileSync(new URL(name, folder), "utf8"), name);
    const options = scenarioCluster(scenario);
    await using cluster = await startCluster({ runtime: "memory", seed: 1, ...options });
    const { verdict, verdicts } = await runScenario(scenario, cluster);
    assert.equal(verdict, "pass", JSON.stringify(verdicts));
  });
}
