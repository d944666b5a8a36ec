import type { Edit, Position } from "../../../model/finding.ts";
import type { Rule, Severity } from "../../../model/rule.ts";
import type { RuleId } from "../../../model/rule-id.ts";
import type { ProbeResults } from "../probe-results.ts";

/** A violation that a rule found. The severity and advice default to the rule's own. */
export interface RuleMatch {
  readonly message: string;
  readonly severity?: Severity;
  readonly position?: Position | undefined;
  readonly advice?: string;
  readonly edits?: readonly (Edit | undefined)[];
}

/** The advice for liveness and startup probes. */
export const livenessAdvice = "Check only whether lnd responds: lncli state >/dev/null.";

/** The State URL used in examples. */
export const stateUrl = "https://localhost:8080/v1/state";

/**
 * A probe rule with its documentation and its check. To add one, create a file and list it in
 * `probeRules`.
 */
export interface ProbeRule<Id extends RuleId = RuleId> extends Rule {
  /** Never reused for another rule. */
  readonly id: Id;
  /** Yields at most one violation per position. */
  check(probe: ProbeResults): Iterable<RuleMatch>;
}
