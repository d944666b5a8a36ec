import type { Edit, Finding, Position } from "../../model/finding.ts";
import type { Severity } from "../../model/rule.ts";
import type { RuleId } from "../../model/rule-id.ts";
import { ruleTable } from "./rule-table.ts";

/** What is known of a finding; severity and advice are those of its rule, if it has none of its own. */
interface FindingParts extends Pick<Finding, "message" | "subject"> {
  readonly severity?: Severity | undefined;
  readonly position?: Position | undefined;
  readonly advice?: string | undefined;
  /** Those that the file cannot contain are undefined. */
  readonly edits?: readonly (Edit | undefined)[] | undefined;
}

/** A finding of a rule. */
export function findingOf(rule: RuleId, parts: FindingParts): Finding {
  const { message, subject, position, edits = [] } = parts;
  const { severity = ruleTable[rule].severity, advice = ruleTable[rule].advice } = parts;
  const possible = edits.filter((edit) => edit !== undefined);
  return {
    ...{ rule, severity, message, subject },
    ...(position !== undefined && { position }),
    advice,
    ...(possible.length > 0 && { edits: possible }),
  };
}
