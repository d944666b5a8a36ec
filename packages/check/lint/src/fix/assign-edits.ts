import { type Edit, type Finding, isSameEdit } from "@leaderlab/check-model";

/**
 * Gives each edit to exactly one finding, so that their fixes can be accepted one by one. That is the
 * finding which proposed it, or else the nearest one. An error comes before a warning. `subject`
 * limits an edit to the findings about that part, if there are any.
 */
export function assignEdits(
  findings: readonly Finding[],
  edits: readonly { readonly edit: Edit; readonly subject?: string }[],
): readonly Finding[] {
  const assigned = new Map<Finding | undefined, readonly Edit[]>();
  for (const [index, { edit, subject }] of edits.entries()) {
    if (edits.slice(0, index).some((earlier) => isSameEdit(earlier.edit, edit))) continue;
    const proposers = findings.filter(({ edits: own }) => own?.some((e) => isSameEdit(e, edit)));
    const related = findings.filter((finding) => finding.subject === subject);
    const candidates = [proposers, related].find(({ length }) => length > 0) ?? findings;
    const distance = ({ position }: Finding) =>
      Math.abs((position?.line ?? 0) - edit.position.line);
    const rank = ({ severity }: Finding) => (subject !== undefined && severity === "error" ? 0 : 1);
    const [owner] = candidates.toSorted((a, b) => rank(a) - rank(b) || distance(a) - distance(b));
    assigned.set(owner, [...(assigned.get(owner) ?? []), edit]);
  }
  return findings.map((finding) => ({ ...finding, edits: assigned.get(finding) ?? [] }));
}
