import { type CheckReport, isSkipped, outcomeOf } from "@leaderlab/check-model";
import { describeScope } from "./conclusion.ts";
import { compareSeverity, isSummarized, renderFinding, summaryLines } from "./finding-text.ts";
import { listRemarks } from "./remarks.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { scenarioTables } from "./scenario-tables.ts";
import {
  clusterSection,
  conclusionLine,
  listOtherProblems,
  noticeLines,
  problemLine,
  renderEnding,
  renderSummary,
  silencingSection,
  toSection,
  truthTableLines,
  unrelatedSection,
} from "./sections.ts";
import { renderShortReport } from "./short-report.ts";
import { shortText } from "./short-text.ts";
import { createStyle, type Style } from "./style.ts";

/** Formats reports for a terminal, either in short or with every note, state and scenario. */
export const formatTerminal: ReportFormat = (reports, context) => {
  const style = createStyle(context.hasColor, context.width);
  const render = context.isBrief || context.isConcise ? renderShortReport : renderFullReport;
  return `${render(reports, context, style).join("\n\n")}\n`;
};

function renderFullReport(
  reports: readonly CheckReport[],
  context: ReportContext,
  style: Style,
): readonly string[] {
  const related = reports.filter((report) => report.isUnrelated !== true);
  const checked = related.filter((report) => !isSkipped(report));
  const hasSummary = related.length > 1 && checked.length > 0;
  return [
    ...unrelatedSection(reports, style),
    ...related.flatMap((report) => renderTarget(report, context, style)),
    ...(hasSummary ? [style.wrap(renderSummary(checked, style))] : []),
  ];
}

function renderTarget(
  report: CheckReport,
  context: ReportContext,
  style: Style,
): readonly string[] {
  const { target, findings, tables, scenarios, notices } = report;
  return [
    style.bold(shortText(target, 200)),
    ...clusterSection(report, style),
    ...findings
      .filter((finding) => !isSummarized(finding))
      .toSorted(compareSeverity)
      .map((finding) => renderFinding(finding, context, style)),
    ...silencingSection([report], style),
    ...tables
      .filter(({ rows }) => rows.length > 0)
      .map((table) => truthTableLines(table, report, style).join("\n")),
    ...scenarioTables(scenarios, style),
    ...toSection(noticeLines(notices, style)),
    ...listOtherProblems(report).map((problem) => problemLine(problem, style)),
    renderEnding(
      [
        ...summaryLines(findings, style),
        ...listRemarks([report]),
        ...(outcomeOf(report) === "holds" ? describeScope([report]) : []),
      ],
      conclusionLine(report, style),
      style,
    ),
  ];
}
