import type { Finding } from "../model/finding.ts";
import type { RuleMatch, Violation } from "./rule.ts";
import { getAdvice } from "./rule.ts";

/** Formats a match for a report. `name` is that of its subject. */
export function toFinding(match: RuleMatch & Pick<Violation, "rule" | "name">): Finding {
  const { rule, name: subject, position, severity = rule.severity } = match;
  const texts: Omit<RuleMatch, "position"> =
    match.isSecret === true
      ? { message: `${rule.title} (in lnd.conf, whose content is secret)` }
      : match;
  const { message, advice = getAdvice(rule) } = texts;
  const edits = (texts.edits ?? []).filter((edit) => edit !== undefined);
  return {
    rule: rule.id,
    severity,
    message,
    subject,
    ...(position && { position }),
    advice,
    ...(edits.length > 0 && { edits }),
  };
}
