import type { Edit, Position } from "../../../model/finding.ts";
import type { Rule, Severity } from "../../../model/rule.ts";
import type { RuleId } from "../../../model/rule-id.ts";
import type { PlayedProbe } from "../played-probe.ts";

/** A rule's finding; missing parts come from its row in the table of rules. */
export interface RuleMatch {
  readonly message: string;
  readonly severity?: Severity;
  readonly position?: Position | undefined;
  readonly advice?: string;
  readonly edits?: readonly (Edit | undefined)[];
}

/** What a liveness or startup probe must ask instead. */
export const onlyAnswers = "Check only whether lnd responds: lncli state >/dev/null.";

/** The URL of lnd's state in examples. */
export const stateUrl = "https://localhost:8080/v1/state";

/** A rule about probes: its texts and its check. To add one, write its file and add it to `probeRules`. */
export interface ProbeRule<Id extends RuleId = RuleId> extends Rule {
  /** Never reused for another rule. */
  readonly id: Id;
  /** At most one finding per position. */
  check(probe: PlayedProbe): Iterable<RuleMatch>;
}
