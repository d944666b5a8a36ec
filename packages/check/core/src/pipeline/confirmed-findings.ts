import { type CheckReport, type Finding, isSamePosition } from "@leaderlab/check-model";

/** Returns whether two findings differ at most in their severity, as when a run confirms a warning. */
export const isSameMistake = (a: Finding, b: Finding) =>
  a.rule === b.rule && a.message === b.message && isSamePosition(a.position, b.position);

/** Drops the warnings and notes that a proxy's run, in any of the reports, has turned into errors. */
export function withoutConfirmedFindings(reports: readonly CheckReport[]): readonly CheckReport[] {
  const errors = reports
    .flatMap(({ findings, scenarios }) => (scenarios.length > 0 ? findings : []))
    .filter(({ severity, position }) => severity === "error" && position !== undefined);
  const isConfirmed = (finding: Finding) =>
    finding.severity !== "error" && errors.some((error) => isSameMistake(finding, error));
  return reports.map((report) => ({
    ...report,
    findings: report.findings.filter((finding) => !isConfirmed(finding)),
  }));
}
