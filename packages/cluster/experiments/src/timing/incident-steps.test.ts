import assert from "node:assert/strict";
import { test } from "node:test";
import { buildScenario } from "../scenarios/testing/run-until.ts";
import { findIncident } from "./incident-steps.ts";

test("a fault that names the leader has the same effect as one that names lnd-1", () => {
  for (const [step, expected] of [
    [{ kill: "lnd" }, "ends"],
    [{ pause: "lnd" }, "pauses"],
  ]) {
    const { node, effect } = findIncident(buildScenario({ steps: [step] }));
    assert.deepEqual([node, effect], ["lnd-1", expected]);
  }
});
