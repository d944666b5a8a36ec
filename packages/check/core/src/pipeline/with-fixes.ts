import {
  hasSameRuleAndSubject,
  type LintFileSettings,
  needsFix,
  proposeFixes,
} from "@leaderlab/check-lint";
import { type Edit, type Finding, isSamePosition, type SourceText } from "@leaderlab/check-model";

/** Replaces each finding's edits with those that `leaderlab fix` has verified. No two findings share one. */
export async function withFixes(
  source: SourceText,
  findings: readonly Finding[],
  settings: LintFileSettings,
): Promise<readonly Finding[]> {
  const isFixable = findings.some(needsFix);
  const { mended } = isFixable ? await proposeFixes(source, settings) : { mended: [] };
  const fixes = new Map<Finding | undefined, readonly Edit[]>();
  for (const fixed of mended) {
    const related = findings.filter((finding) => hasSameRuleAndSubject(finding, fixed));
    const unused = related.filter((finding) => !fixes.has(finding));
    const owner =
      unused.find(({ position }) => isSamePosition(position, fixed.position)) ?? related[0];
    fixes.set(owner, [...(fixes.get(owner) ?? []), ...(fixed.edits ?? [])]);
  }
  return findings.map((original) => {
    const { edits: _unverified, ...finding } = original;
    const edits = fixes.get(original) ?? [];
    return edits.length === 0 ? finding : { ...finding, edits };
  });
}
