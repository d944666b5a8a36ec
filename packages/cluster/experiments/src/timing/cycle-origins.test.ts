import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import { findCycleOrigins } from "./cycle-origins.ts";

function find(name: string, ttlSeconds: number) {
  const steps = [{ await: { kind: "state", state: "SERVER_ACTIVE" } }, { after: "0s" }];
  const fields = {
    scenario: name,
    title: name,
    nodes: 1,
    ttl: `${ttlSeconds}s`,
    steps,
    expect: [],
  };
  const scenario = scenarioSchema.parse(fields);
  return findCycleOrigins({ scenario, seed: 1, node: "lnd-1", ttlSeconds, timeoutMs: 15_000 });
}

test("scenarios that differ only in name share one measurement", async ({ mock }) => {
  const start = mock.method(ScenarioRun, "start");
  const crash = (await find("crash", 30)) ?? assert.fail();
  assert.deepEqual(await find("pause", 30), crash);
  assert.equal(start.mock.callCount(), 1);
  assert.equal((await find("crash", 90))?.keepAliveAtMs, crash.keepAliveAtMs + 20_000);
  assert.equal(start.mock.callCount(), 2);
});
