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
 * For people, at a terminal: findings with their positions, states with verdicts, scenarios, and a conclusion in one
 * line.
 */
export const asTable: ReportFormat = (reports, context) => {
  const paint = createPaint(context.hasColor);
  const related = reports.filter((report) => report.isUnrelated !== true);
  const parts = related.map((report) => onePart(report, context, paint));
  const counted = related.filter((report) => !isSkipped(report));
  if (related.length > 1 && counted.length > 0) parts.push(closing(counted, paint));
  const others = reports.length - related.length;
  if (others > 0) {
    parts.push(
      paint.dim(`${count(others, "file")} ${others === 1 ? "has" : "have"} nothing to do with lnd`),
    );
  }
  return `${parts.join("\n\n")}\n`;
};

function onePart(report: CheckReport, context: ReportContext, paint: Paint): string {
  const { findings, tables, scenarios, problems, survivals = [] } = report;
  const sections = [
    paint.bold(shortText(report.target, 200)),
    ...survivals.map((survival) => survivalLines(survival, paint).join("\n")),
    ...findings.map((finding) => findingLines(finding, context, paint).join("\n")),
    ...tables.map((table) => tableLines(table, report, paint).join("\n")),
    ...scenarioTables(scenarios, paint),
    ...noticeLines(report, paint),
    // The conclusion has the first one, unless it is about something that is broken.
    ...problems
      .slice(outcomeOf(report) === "broken" ? 0 : 1)
      .map((problem) => paint.bad(`${notDone(report)}: ${visibleText(problem)}`)),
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

/** What was not checked, as one paragraph. */
function noticeLines({ notices }: CheckReport, paint: Paint): readonly string[] {
  const lines = notices.map(({ message, position }) => {
    const place = position === undefined ? "" : `${visibleText(formatPosition(position))}: `;
    return paint.dim(`${place}not checked: ${visibleText(message)}`);
  });
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function closing(reports: readonly CheckReport[], paint: Paint): string {
  const bad = reports.filter((report) => outcomeOf(report) !== "holds").length;
  if (overallOutcome(reports) === "holds") return paint.good(`✓ All ${reports.length} hold.`);
  return paint.bad(`✗ ${bad} of ${count(reports.length, "target")} failed.`);
}

/** The questions of a cluster's owner, and what a run of the cluster answers. */
function survivalLines({ subject, answers }: Survival, paint: Paint): readonly string[] {
  const rows = answers.map(({ question, holds, detail }) => [
    holds ? paint.good("✓") : paint.bad("✗"),
    `a ${question}`,
    visibleText(detail),
  ]);
  return [`Does ${visibleText(subject)} survive …`, ...columns(rows).map((row) => `  ${row}`)];
}

function notDone({ isUnjudged }: CheckReport): string {
  return isUnjudged === true ? "Not judged" : "Could not run";
}

function findingLines(finding: Finding, context: ReportContext, paint: Paint): readonly string[] {
  const { rule, severity, message, subject, advice, position } = finding;
  const tone = { error: paint.bad, warning: paint.warn, note: paint.dim }[severity];
  const place = visibleText(position === undefined ? subject : formatPosition(position));
  const excerpt =
    position === undefined ? undefined : excerptOf(context.sourceOf(position.file), position);
  const lines = [`${place}: ${tone(`${severity} ${rule}`)}: ${visibleText(message)}`];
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
  const widthOf = (part: string) => [...visibleText(part)].length;
  const carets = Math.max(1, widthOf(text.slice(at, at + length)));
  return " ".repeat(widthOf(text.slice(0, at))) + tone("^".repeat(carets));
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
