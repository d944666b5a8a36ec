import type { Finding } from "../model/finding.ts";
import { needsFix } from "../rules/needs-fix.ts";

/** Like `needsFix`, but ignores the note about a missing time limit, which most sample probes get. */
export const isProblem = (finding: Pick<Finding, "rule" | "severity">) =>
  needsFix(finding) && !(finding.rule === "PROBE017" && finding.severity === "note");
