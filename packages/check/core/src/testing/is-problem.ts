import { needsFix } from "@leaderlab/check-lint";
import type { Finding } from "@leaderlab/check-model";

/** Like `needsFix`, but ignores the note about a missing time limit, which most sample probes get. */
export const isProblem = (finding: Pick<Finding, "rule" | "severity">) =>
  needsFix(finding) && !(finding.rule === "PROBE017" && finding.severity === "note");
