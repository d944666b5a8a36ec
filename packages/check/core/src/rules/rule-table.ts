import type { Rule } from "../model/rule.ts";
import type { RuleId } from "../model/rule-id.ts";
import { rulesById } from "./rules-by-id.ts";

/** All rules, by id. Its public type leaves out their checks. */
export const ruleTable: { readonly [Id in RuleId]: Rule } = rulesById;
