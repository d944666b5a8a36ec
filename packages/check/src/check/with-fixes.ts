import type { SourceText } from "../model/files/source-text.ts";
import type { Finding } from "../model/finding.ts";
import { proposeFixes } from "./fix/fix-file.ts";
import type { LintFileSettings } from "./judge-file.ts";

/** The findings with the edits that `leaderlab fix` makes for them, after it has played the file with them. */
export async function withFixes(
  source: SourceText,
  findings: readonly Finding[],
  settings: LintFileSettings,
): Promise<readonly Finding[]> {
  const isFixable = findings.some(({ severity }) => severity !== "note");
  const { mended } = isFixable ? await proposeFixes(source, settings) : { mended: [] };
  return findings.map(({ edits: _untried, ...finding }) => {
    const { rule, subject } = finding;
    const edits = mended.find((one) => one.rule === rule && one.subject === subject)?.edits;
    return edits === undefined ? finding : { ...finding, edits };
  });
}
