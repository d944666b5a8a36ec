import type { Finding } from "../model/finding.ts";
import { rulesById } from "./rules-by-id.ts";

/** Returns whether `fix` works on a finding: an error, a warning, or a note about a plain mistake. */
export function needsFix({ rule, severity }: Pick<Finding, "rule" | "severity">): boolean {
  return severity !== "note" || rulesById[rule].isFixedAsNote === true;
}
