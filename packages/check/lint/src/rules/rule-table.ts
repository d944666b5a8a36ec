import type { Rule, RuleId } from "@leaderlab/check-model";
import { rulesById } from "./rules-by-id.ts";

/** All rules, by id. Its public type leaves out their checks. */
export const ruleTable: { readonly [Id in RuleId]: Rule } = rulesById;
