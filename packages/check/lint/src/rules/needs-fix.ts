import type { Finding } from "@leaderlab/check-model";
import { rulesById } from "./rules-by-id.ts";

/** Returns whether `fix` applies to a finding. Notes are skipped unless their rule opts in. */
export function needsFix({ rule, severity }: Pick<Finding, "rule" | "severity">): boolean {
  return severity !== "note" || rulesById[rule].isFixedAsNote === true;
}
