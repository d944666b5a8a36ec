import type { Position } from "../model/finding.ts";
import type { Severity } from "../model/rule.ts";
import type { RuleId } from "../model/rule-id.ts";

/** A rule violation in a backend pool, before it is converted to a finding. */
export interface RuleViolation {
  readonly rule: RuleId;
  readonly message: string;
  readonly position: Position;
  /** Defaults to the rule's severity. */
  readonly severity?: Severity;
}
