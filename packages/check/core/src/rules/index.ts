export { policy } from "../model/policy.ts";
export type { RuleFamily } from "../model/rule.ts";
export { type RuleId, ruleIds } from "../model/rule-id.ts";
export { nearRules, ruleIdOf } from "./near-rules.ts";
export { ruleLines } from "./rule-lines.ts";
export { ruleTable } from "./rule-table.ts";
