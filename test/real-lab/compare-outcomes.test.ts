import assert from "node:assert/strict";
import { test } from "node:test";
import { compareOutcomes } from "./compare-outcomes.ts";
import type { Verdict } from "./comparisons.ts";

const toOutcomes = (verdicts: Readonly<Record<string, Verdict>>) =>
  Object.entries(verdicts).map(([name, verdict]) => ({ name, verdict, details: `${name}'s log` }));

test("only equal verdicts agree, and a test that one side has not reported differs", async () => {
  const simulated = toOutcomes({ a: "pass", b: "pass", c: "pass", d: "pass" });
  const real = toOutcomes({ a: "pass", b: "inconclusive", c: "unsupported", e: "pass" });
  const comparisons = await Array.fromAsync(compareOutcomes(simulated, real));
  assert.deepEqual(
    comparisons.map(({ result }) => result),
    ["same", "different", "unsupported", "different", "different"],
  );
  assert.match(comparisons[1]?.text ?? "", /simulated: pass\n +b's log\n +real: inconclusive\n/);
});

test("two failures agree only if the app has a planted bug, and two passes only if it has none", async () => {
  const outcomes = toOutcomes({ correctFails: "fail", bugFails: "fail", bugPasses: "pass" }).map(
    (outcome) => ({ ...outcome, hasBug: outcome.name.startsWith("bug") }),
  );
  const comparisons = await Array.fromAsync(compareOutcomes(outcomes, outcomes));
  assert.deepEqual(
    comparisons.map(({ result }) => result),
    ["different", "same", "different"],
  );
});

test("a test that both sides skip is not counted as agreement", async () => {
  const outcomes = toOutcomes({ a: "skipped" });
  const [comparison] = await Array.fromAsync(compareOutcomes(outcomes, outcomes));
  assert.equal(comparison?.result, "skipped");
});
