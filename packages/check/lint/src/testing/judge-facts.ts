import { establishFacts, type Facts } from "@leaderlab/check-facts";
import { describeStarts } from "../results/start-results.ts";
import { runRules } from "../rules/run-rules.ts";
import { toFinding } from "../rules/to-finding.ts";

/** Runs the rules over the given facts, as if nothing else were known. */
export async function judgeFacts(overrides: Partial<Facts>) {
  const emptyFacts = await establishFacts({ containers: [], notices: [] }, { contract: "serving" });
  const facts = { ...emptyFacts, ...overrides };
  const violations = runRules(facts);
  return { violations, findings: violations.map(toFinding), ...describeStarts(facts, violations) };
}
