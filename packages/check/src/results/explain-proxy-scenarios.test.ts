import assert from "node:assert/strict";
import { test } from "node:test";
import type { RequirementId } from "../model/requirement.ts";
import { toFinding } from "../rules/to-finding.ts";
import { explainProxyScenarios } from "./explain-proxy-scenarios.ts";

function explain(id: RequirementId, hasRecovered: boolean, ttlSeconds?: number) {
  const demands = [
    { id: "recovers", name: "", holds: hasRecovered, detail: "" },
    { id, name: "", holds: false, detail: "" },
  ] as const;
  const failed = { scenario: "kill", subject: "a", holds: false, demands, measures: [], lanes: [] };
  const context = ttlSeconds === undefined ? {} : { ttlSeconds };
  const { matches, scenarios } = explainProxyScenarios([], [failed], context);
  const findings = matches.map(toFinding).map(({ severity, rule }) => `${severity} ${rule}`);
  return [scenarios[0]?.holds, ...findings];
}

test("a proxy that misses the lab's limits and recovers within the user's TTL gets a note", () => {
  for (const id of ["no-standby-traffic", "reaches-new-leader", "fails-fast"] as const)
    assert.deepEqual(explain(id, true, 90), [true, "note PROXY002"]);
  assert.deepEqual(explain("single-leader", true, 90), [true, "note TIME004"]);
});

test("a proxy that never recovers, or that breaks the contract itself, fails with a rule", () => {
  assert.deepEqual(explain("no-standby-traffic", false, 90), [false, "error PROXY001"]);
  assert.deepEqual(explain("closes-streams", true), [false, "error PROXY002"]);
});
