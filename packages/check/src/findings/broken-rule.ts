import type { Position } from "../model/finding.ts";
import type { Severity } from "../model/rule.ts";
import type { RuleId } from "../model/rule-id.ts";

/** A rule that a pool breaks, before it becomes a finding. */
export interface BrokenRule {
  readonly rule: RuleId;
  readonly message: string;
  readonly position: Position;
  /** If absent, that of the rule. */
  readonly severity?: Severity;
}
