import { getSeverity, type Rule, type RuleId } from "@leaderlab/check-model";
import { allRules } from "./all-rules.ts";
import { type CheckRule, getAdvice } from "./rule.ts";

/** All rules by id, with the severity and the advice that the documentation gives. */
export const rulesById = Object.fromEntries(
  allRules.map((rule) => [
    rule.id,
    { ...rule, severity: getSeverity(rule.impact), advice: getAdvice(rule) },
  ]),
) as Record<RuleId, CheckRule & Rule>;
