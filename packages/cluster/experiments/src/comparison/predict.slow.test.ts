import assert from "node:assert/strict";
import { test } from "node:test";
import { readScenario } from "../scenarios/read-scenario.ts";
import { compareRuns } from "./compare-runs.ts";
import { predict, simulateRun } from "./predict.ts";

const scenario = readScenario(
  `{ scenario: kill, title: Kill, nodes: 2, ttl: 12s, expect: [], steps: [
    { await: { kind: state, node: lnd-1, state: SERVER_ACTIVE } }, { kill: lnd-1 }, { after: 1m }] }`,
  "kill.yaml",
);

test("a prediction covers other machines' runs, but not a failover that is 30 s slower", async () => {
  const prediction = await predict(scenario, { runs: 12 });
  const expiries = prediction.observations.map(
    ({ moments }) => moments.get("lnd-1's lease expired") ?? 0,
  );
  // A lease of 12 s is renewed every 4 s, and the start of the cluster shifts that cycle.
  assert.ok(Math.max(...expiries) - Math.min(...expiries) > 2000, expiries.join());
  for (const seed of [101, 102, 103])
    assert.equal(compareRuns(prediction, await simulateRun(scenario, seed)).verdict, "pass");
  const slower = await simulateRun({ ...scenario, ttl: "45s" }, 101);
  assert.equal(compareRuns(prediction, slower).verdict, "fail");
});
