import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "@leaderlab/cluster-core";
import { readScenario } from "../scenarios/read-scenario.ts";
import { runScenario, scenarioCluster } from "../scenarios/run-scenario.ts";
import { judgeStarvedRun } from "./judge-starved-run.ts";

/** Returns the verdicts on a killed leader, on a quiet and on a starved machine. */
async function judge(within: string, ...expectations: readonly string[]) {
  const scenario = readScenario(
    `scenario: test
title: A test
nodes: 2
steps:
  - await: { kind: state, state: SERVER_ACTIVE }
  - kill: lnd-1
  - { await: { kind: failover }, within: ${within} }
expect: [${expectations.join(", ")}]`,
    "test.yaml",
  );
  await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  const outcome = await runScenario(scenario, cluster);
  return [false, true].map(
    (isStarved) => judgeStarvedRun(outcome, { waitMs: 1, isStarved }).verdict,
  );
}

const failover = "{ event: { kind: failover } }";
const tooSlow = "{ window: noLeader, lasts: [0s, 1ms] }";

test("a missed time is inconclusive on a starved machine", async () => {
  assert.deepEqual(await judge("1m", tooSlow), ["fail", "inconclusive"]);
});

test("a step that times out on a starved machine leaves the whole run inconclusive", async () => {
  assert.deepEqual(await judge("1ms", failover), ["fail", "inconclusive"]);
});

test("starvation excuses no other failure, and spoils no pass", async () => {
  assert.deepEqual(await judge("1m", tooSlow, "{ never: { kind: killed } }"), ["fail", "fail"]);
  assert.deepEqual(await judge("1m", failover), ["pass", "pass"]);
});
