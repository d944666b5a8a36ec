import type { Edit, Finding, Position } from "../../model/finding.ts";
import type { Severity } from "../../model/rule.ts";
import type { RuleId } from "../../model/rule-id.ts";
import { ruleTable } from "./rule-table.ts";

/** The fields of a finding. The severity and advice default to the rule's own. */
interface FindingFields extends Pick<Finding, "message" | "subject"> {
  readonly severity?: Severity | undefined;
  readonly position?: Position | undefined;
  readonly advice?: string | undefined;
  /** An edit is undefined if it cannot be expressed in the file's syntax. */
  readonly edits?: readonly (Edit | undefined)[] | undefined;
}

/** Creates a finding, filling in the rule's defaults. */
export function createFinding(rule: RuleId, fields: FindingFields): Finding {
  const { message, subject, position, edits = [] } = fields;
  const { severity = ruleTable[rule].severity, advice = ruleTable[rule].advice } = fields;
  const definedEdits = edits.filter((edit) => edit !== undefined);
  return {
    rule,
    severity,
    message,
    subject,
    ...(position !== undefined && { position }),
    advice,
    ...(definedEdits.length > 0 && { edits: definedEdits }),
  };
}
