import type { SourceText } from "../model/files/source-text.ts";
import type { Finding } from "../model/finding.ts";
import { needsFix } from "../rules/needs-fix.ts";
import { proposeFixes } from "./fix/fix-file.ts";
import type { LintFileSettings } from "./linted-file.ts";

/** Replaces each finding's edits with those that `leaderlab fix` has verified. */
export async function withFixes(
  source: SourceText,
  findings: readonly Finding[],
  settings: LintFileSettings,
): Promise<readonly Finding[]> {
  const isFixable = findings.some(needsFix);
  const { mended } = isFixable ? await proposeFixes(source, settings) : { mended: [] };
  return findings.map(({ edits: _unverified, ...finding }) => {
    const { rule, subject } = finding;
    const edits = mended.find((item) => item.rule === rule && item.subject === subject)?.edits;
    return edits === undefined ? finding : { ...finding, edits };
  });
}
