import type { CheckReport } from "../model/check-report.ts";
import { conclusionOf } from "./conclusion.ts";
import { listRatedCases, type RatedCase } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";
import { visibleText } from "./visible-text.ts";

/** Formats reports as GitHub Actions annotations, followed by one log line per conclusion. */
export const formatGithub: ReportFormat = (reports) =>
  reports
    .flatMap((report) => [
      ...listRatedCases(report).flatMap((item) => formatAnnotation(report, item)),
      `leaderlab: ${visibleText(report.target)}: ${conclusionOf(report)}`,
    ])
    .map((line) => `${line}\n`)
    .join("");

function formatAnnotation(report: CheckReport, item: RatedCase): readonly string[] {
  const level = getLevel(item);
  // Silenced findings get no annotation. The conclusion only counts them.
  if (level === undefined || item.isSilenced === true) return [];
  const { name, message, detail, position, rule } = item;
  const location =
    position === undefined || position.file === "-"
      ? {}
      : {
          file: position.file,
          line: String(position.line),
          endLine: String(position.endLine),
          // GitHub rejects columns in a range that spans several lines.
          ...(position.line === position.endLine && {
            col: String(position.column),
            endColumn: String(position.endColumn),
          }),
        };
  const properties = { ...location, title: rule ?? `${report.target}: ${name}` };
  const list = Object.entries(properties).map(([key, value]) => `${key}=${escapeProperty(value)}`);
  const messageLines = [message, ...(rule === undefined ? [] : detail)].filter(
    (line) => line !== "",
  );
  return [`::${level} ${list.join(",")}::${messageLines.map(escapeData).join("%0A")}`];
}

function getLevel({ outcome, severity }: RatedCase): "error" | "warning" | "notice" | undefined {
  if (outcome === "failed" || outcome === "errored") return "error";
  if (outcome === "skipped") return "notice";
  if (severity === "warning") return "warning";
  return severity === "note" ? "notice" : undefined;
}

function escapeData(text: string): string {
  return visibleText(text).replaceAll("%", "%25");
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
