export { nearRules, ruleIdOf } from "./near-rules.ts";
export type { Rule, RuleFamily, Severity } from "./rule.ts";
export { type RuleId, ruleIds } from "./rule-id.ts";
export { ruleLines } from "./rule-lines.ts";
export { ruleTable } from "./rule-table.ts";
