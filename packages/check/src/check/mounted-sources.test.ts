import assert from "node:assert/strict";
import { test } from "node:test";
import { outcomeOf } from "../model/check-report.ts";
import type { RequirementId } from "../model/requirement.ts";
import { goodReport } from "../testing/sample-reports.ts";
import { acceptSplitTraffic } from "./mounted-sources.ts";

function acceptFailed(...ids: readonly RequirementId[]) {
  const demands = ids.map((id) => ({ id, name: "", holds: false, detail: "" }));
  const scenario = { scenario: "partition", subject: "proxy", holds: false, demands };
  const report = acceptSplitTraffic({
    ...goodReport,
    scenarios: [{ ...scenario, measures: [], lanes: [] }],
  });
  return [outcomeOf(report), report.notices.length];
}

test("a deployment's proxy that alternates between two leaders gets a notice, and no other failure is excused", () => {
  assert.deepEqual(acceptFailed("single-leader"), ["holds", 1]);
  assert.deepEqual(acceptFailed("single-leader", "fails-fast"), ["broken", 1]);
  assert.deepEqual(acceptFailed("fails-fast"), ["broken", 0]);
});
