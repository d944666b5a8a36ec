import type { Position } from "./finding.ts";
import type { Severity } from "./rules/rule.ts";
import type { RuleId } from "./rules/rule-id.ts";

/** A rule that a pool breaks, before it becomes a finding. */
export interface BrokenRule {
  readonly rule: RuleId;
  readonly message: string;
  readonly position: Position;
  /** If absent, that of the rule. */
  readonly severity?: Severity;
}
