import {
  type CheckReport,
  isSkipped,
  outcomeOf,
  type Survival,
  type TruthTable,
} from "../model/check-report.ts";
import type { Finding } from "../model/finding.ts";
import { formatPosition } from "../model/format.ts";
import { conclusionOf, count, overallOutcome } from "./conclusion.ts";
import { columns, createPaint, type Paint } from "./paint.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { scenarioTables } from "./scenario-tables.ts";
import { excerptOf } from "./source-excerpt.ts";
import { stateTable } from "./state-table.ts";
import { shortText, visibleText } from "./visible-text.ts";

/**
 * Formats reports for a terminal: findings with source excerpts, truth tables, scenarios and a
 * one-line conclusion.
 */
export const asTable: ReportFormat = (reports, context) => {
  const paint = createPaint(context.hasColor);
  const related = reports.filter((report) => report.isUnrelated !== true);
  const parts = related.map((report) => renderReport(report, context, paint));
  const counted = related.filter((report) => !isSkipped(report));
  if (related.length > 1 && counted.length > 0) parts.push(renderSummary(counted, paint));
  const others = reports.length - related.length;
  if (others > 0) {
    parts.push(
      paint.dim(`${count(others, "file")} ${others === 1 ? "has" : "have"} nothing to do with lnd`),
    );
  }
  return `${parts.join("\n\n")}\n`;
};

function renderReport(report: CheckReport, context: ReportContext, paint: Paint): string {
  const { findings, tables, scenarios, problems, survivals = [] } = report;
  const sections = [
    paint.bold(shortText(report.target, 200)),
    ...survivals.map((survival) => survivalLines(survival, paint).join("\n")),
    ...findings.map((finding) => findingLines(finding, context, paint).join("\n")),
    ...tables.map((table) => tableLines(table, report, paint).join("\n")),
    ...scenarioTables(scenarios, paint),
    ...noticeLines(report, paint),
    // The conclusion already shows the first problem, unless the outcome is `broken`.
    ...problems
      .slice(outcomeOf(report) === "broken" ? 0 : 1)
      .map((problem) => paint.bad(`${problemLabel(report)}: ${visibleText(problem)}`)),
    conclusionLine(report, paint),
  ];
  return sections.join("\n\n");
}

function conclusionLine(report: CheckReport, paint: Paint): string {
  const conclusion = conclusionOf(report);
  if (isSkipped(report)) return paint.dim(`– ${conclusion}`);
  return outcomeOf(report) === "holds"
    ? paint.good(`✓ ${conclusion}`)
    : paint.bad(`✗ ${conclusion}`);
}

/** Renders all notices as one paragraph. */
function noticeLines({ notices }: CheckReport, paint: Paint): readonly string[] {
  const lines = notices.map(({ message, position }) => {
    const location = position === undefined ? "" : `${visibleText(formatPosition(position))}: `;
    return paint.dim(`${location}not checked: ${visibleText(message)}`);
  });
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function renderSummary(reports: readonly CheckReport[], paint: Paint): string {
  const bad = reports.filter((report) => outcomeOf(report) !== "holds").length;
  if (overallOutcome(reports) === "holds") return paint.good(`✓ All ${reports.length} hold.`);
  return paint.bad(`✗ ${bad} of ${count(reports.length, "target")} failed.`);
}

/** Renders whether a cluster survives a failover, a rollout and a drain. */
function survivalLines({ subject, answers }: Survival, paint: Paint): readonly string[] {
  const rows = answers.map(({ question, holds, detail }) => [
    holds ? paint.good("✓") : paint.bad("✗"),
    `a ${question}`,
    visibleText(detail),
  ]);
  return [`Does ${visibleText(subject)} survive …`, ...columns(rows).map((row) => `  ${row}`)];
}

function problemLabel({ isUnjudged }: CheckReport): string {
  return isUnjudged === true ? "Not judged" : "Could not run";
}

function findingLines(finding: Finding, context: ReportContext, paint: Paint): readonly string[] {
  const { rule, severity, message, subject, advice, position } = finding;
  const tone = { error: paint.bad, warning: paint.warn, note: paint.dim }[severity];
  const location = visibleText(position === undefined ? subject : formatPosition(position));
  const excerpt =
    position === undefined ? undefined : excerptOf(context.sourceOf(position.file), position);
  const lines = [`${location}: ${tone(`${severity} ${rule}`)}: ${visibleText(message)}`];
  if (excerpt !== undefined) {
    const gutter = String(excerpt.line);
    const plain = excerpt.text.replaceAll("\t", " ");
    lines.push(
      `  ${paint.dim(`${gutter} |`)} ${visibleText(plain)}`,
      `  ${paint.dim(`${" ".repeat(gutter.length)} |`)} ${caretUnder(plain, excerpt.at, excerpt.length, tone)}`,
    );
  }
  if (position !== undefined) lines.push(`  in ${visibleText(subject)}`);
  if (advice !== "") lines.push(`  ${paint.bold("do:")} ${visibleText(advice)}`);
  return lines;
}

/** Carets under part of a printed line, where an escape can be wider than the character it replaces. */
function caretUnder(text: string, at: number, length: number, tone: Paint["bad"]): string {
  const displayWidth = (part: string) => [...visibleText(part)].length;
  const carets = Math.max(1, displayWidth(text.slice(at, at + length)));
  return " ".repeat(displayWidth(text.slice(0, at))) + tone("^".repeat(carets));
}

function tableLines(table: TruthTable, { contract }: CheckReport, paint: Paint): readonly string[] {
  const { head, rows } = stateTable(table, contract);
  const cells = rows.map(({ isBroken, state, verdict, others, runs }) => [
    isBroken ? paint.bad("✗") : paint.good("✓"),
    state,
    isBroken ? paint.bad(verdict) : verdict,
    ...others,
    paint.dim(shortText((runs.find(({ output }) => output !== "")?.output ?? "").trim(), 60)),
  ]);
  const [first = "", ...rest] = columns([["", ...head, ""], ...cells]);
  const differing = table.rows.flatMap(({ state, verdict, runs }) =>
    verdict === "mixed"
      ? [
          `  ${state}: ${runs.map(({ variant, outcome }) => `${visibleText(variant)}: ${outcome}`).join(", ")}`,
        ]
      : [],
  );
  return [`${visibleText(table.probe)}, as ${table.role}`, paint.dim(first), ...rest, ...differing];
}
