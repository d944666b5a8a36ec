import type { CheckReport, StateVerdict } from "../model/check-report.ts";
import { breaks } from "../model/check-report.ts";
/**
 * Makes findings and results agree, so that a warning alone never fails a check. A waiter may
 * continue in the early states that it is warned about. For any other probe that breaks the contract
 * in a state or a scenario, the warnings that explain it become errors.
 */
export function settleWarnings(report: CheckReport): CheckReport {
  const hasOnlyWarnings = (subject: string) => {
    const severities = report.findings
      .filter((item) => item.subject === subject)
      .map(({ severity }) => severity);
    return severities.includes("warning") && !severities.includes("error");
  };
  const tables = report.tables.map((table) => {
    if (table.role !== "waiter" || !hasOnlyWarnings(table.probe)) return table;
    const isEarly = (row: StateVerdict) => row.expected === "no" && breaks(row);
    return {
      ...table,
      rows: table.rows.map((row) => (isEarly(row) ? { ...row, expected: "either" as const } : row)),
    };
  });
  const containerOf = (probe: string) => probe.replace(/, [^,]+$/, "");
  const hasErrors = (container: string) =>
    report.findings.some(
      ({ severity, subject }) => severity === "error" && containerOf(subject) === container,
    );
  const isBroken = (subject: string) =>
    tables.some(({ probe, rows }) => probe === subject && rows.some(breaks)) ||
    (report.probes.some(({ name, role }) => name === subject && role !== "waiter") &&
      !hasErrors(containerOf(subject)) &&
      report.scenarios.some((item) => !item.holds && item.subject === containerOf(subject)));
  const findings = report.findings.map((finding) =>
    finding.severity === "warning" && hasOnlyWarnings(finding.subject) && isBroken(finding.subject)
      ? { ...finding, severity: "error" as const }
      : finding,
  );
  return { ...report, tables, findings };
}
