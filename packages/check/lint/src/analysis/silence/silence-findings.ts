import type { CheckReport, RuleId } from "@leaderlab/check-model";
import { type IgnoreComment, silences } from "./ignore-comments.ts";

/** Moves the findings that a comment or an ignored rule covers from `findings` to `silenced`. */
export function silenceFindings<Report extends Pick<CheckReport, "findings" | "silenced">>(
  report: Report,
  comments: readonly IgnoreComment[],
  ignore: readonly RuleId[] = [],
): Report & Pick<CheckReport, "silenced"> {
  const findings = [];
  const silenced = [...(report.silenced ?? [])];
  for (const finding of report.findings) {
    const reason = comments.find((comment) => silences(comment, finding))?.reason;
    const { edits: _edits, ...rest } = finding;
    if (reason !== undefined) silenced.push({ ...rest, reason });
    else if (ignore.includes(finding.rule)) silenced.push(rest);
    else findings.push(finding);
  }
  return silenced.length === 0 ? report : { ...report, findings, silenced };
}
