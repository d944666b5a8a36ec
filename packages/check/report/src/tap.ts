import { type CheckReport, formatPosition } from "@leaderlab/check-model";
import { visibleText } from "@leaderlab/text";
import { conclusionOf } from "./conclusion.ts";
import { casesOf, type ReportCase } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";

/** Formats reports as TAP 14, with one subtest per target, one test point per case, and YAML diagnostics. */
export const formatTap: ReportFormat = (reports) => {
  const lines = ["TAP version 14"];
  for (const [index, report] of reports.entries()) {
    const cases = casesOf(report);
    const isOk = cases.every(({ outcome }) => outcome === "passed" || outcome === "skipped");
    lines.push(`# Subtest: ${escapeDescription(report.target)}`, ...formatSubtest(report, cases));
    lines.push(`${isOk ? "ok" : "not ok"} ${index + 1} - ${escapeDescription(report.target)}`);
  }
  lines.push(`1..${reports.length}`);
  return `${lines.join("\n")}\n`;
};

function formatSubtest(report: CheckReport, cases: readonly ReportCase[]): readonly string[] {
  const points = cases.flatMap((item, index) => formatTestPoint(item, index + 1));
  const end = cases.length === 0 ? "1..0 # SKIP there was nothing to check" : `1..${cases.length}`;
  return [...points, `# ${escapeDescription(conclusionOf(report))}`, end].map(
    (line) => `    ${line}`,
  );
}

function formatTestPoint(item: ReportCase, number: number): readonly string[] {
  const { id, name, outcome, message, detail, durationMs, rule, position } = item;
  const isOk = outcome === "passed" || outcome === "skipped";
  const skipReason = item.isSilenced === true ? "silenced" : "not understood";
  const directive = outcome === "skipped" ? ` # SKIP ${skipReason}` : "";
  const fields: readonly (readonly [string, unknown])[] = [
    ["id", id],
    ["message", message],
    ["severity", isOk ? "comment" : "fail"],
    ["rule", rule],
    ["at", position && formatPosition(position)],
    ["duration_ms", durationMs],
    ["detail", detail.length === 0 ? undefined : detail],
  ];
  const diagnostics = fields.flatMap(([key, value]) =>
    value === undefined || value === "" ? [] : [`  ${key}: ${toYaml(value)}`],
  );
  return [
    `${isOk ? "ok" : "not ok"} ${number} - ${escapeDescription(name)}${directive}`,
    ...(isOk && message === "" ? [] : ["  ---", ...diagnostics, "  ..."]),
  ];
}

/** JSON scalars and arrays are valid YAML once invisible characters are escaped. */
function toYaml(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(visibleText(value));
  if (Array.isArray(value)) return `[${value.map(toYaml).join(", ")}]`;
  return JSON.stringify(value);
}

/** Escapes `\` and `#` in a description, so that nothing in it is read as a directive. */
function escapeDescription(text: string): string {
  return visibleText(text).replace(/[\\#]/g, "\\$&");
}
