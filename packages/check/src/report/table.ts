import { displayWidth, formatTable, pluralize } from "@leaderlab/options";
import {
  breaks,
  type CheckReport,
  isFailure,
  isSkipped,
  outcomeOf,
  type Survival,
  type TruthTable,
} from "../model/check-report.ts";
import { type Finding, isSameFinding } from "../model/finding.ts";
import { formatPosition, slowestMs } from "../model/format.ts";
import { quotesFinding, type Requirement } from "../model/requirement.ts";
import { rulesById } from "../rules/rules-by-id.ts";
import {
  conclusionOf,
  describePass,
  markPass,
  overallOutcome,
  summarizePass,
} from "./conclusion.ts";
import { describeCoverage, describeOverlap, suggestVerbose } from "./coverage.ts";
import { summarizeFolder } from "./folder-summary.ts";
import { isWithinLimit } from "./report-case.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { routeLines } from "./route-text.ts";
import { scenarioTables } from "./scenario-tables.ts";
import { describeSilencing } from "./silenced.ts";
import { getExcerpt } from "./source-excerpt.ts";
import { stateTable } from "./state-table.ts";
import { createStyle, type Style } from "./style.ts";
import { shortText, visibleText } from "./visible-text.ts";

/** Formats reports for a terminal: findings with source excerpts, truth tables, scenarios and a conclusion. */
export const formatTerminal: ReportFormat = (reports, context) => {
  const style = createStyle(context.hasColor, context.width);
  if (context.isBrief === true) return renderBrief(reports, context, style);
  const related = reports.filter((report) => report.isUnrelated !== true);
  const parts = related.map((report) => renderReport(report, context, style));
  const checkedReports = related.filter((report) => !isSkipped(report));
  if (related.length > 1 && checkedReports.length > 0)
    parts.push(style.wrap(renderSummary(checkedReports, style)));
  const unrelatedCount = reports.length - related.length;
  if (unrelatedCount > 0) {
    parts.unshift(
      style.dim(
        `${pluralize(unrelatedCount, "file")} ${unrelatedCount === 1 ? "has" : "have"} nothing to do with lnd`,
      ),
    );
  }
  return `${parts.join("\n\n")}\n`;
};

function renderReport(report: CheckReport, context: ReportContext, style: Style): string {
  const { findings, problems } = report;
  const remarks = context.isConcise
    ? [
        ...describeCoverage(report),
        ...summaryLines([report], style),
        ...omittedRowLines([report], style),
      ]
    : summaryLines([report], style);
  const sections = [
    style.bold(shortText(report.target, 200)),
    ...clusterLines(report, style),
    ...findings
      .filter((finding) => !isSummarized(finding))
      .map((finding) => findingLines(finding, context, style).join("\n")),
    ...silencingLines([report], style),
    ...resultTableLines(report, context, style),
    ...noticeLines(report, style),
    // The conclusion already shows the first problem, unless the outcome is `broken`.
    ...problems
      .slice(outcomeOf(report) === "broken" ? 0 : 1)
      .map((problem) => style.wrap(style.bad(`${problemLabel(report)}: ${visibleText(problem)}`))),
    renderEnding(remarks, conclusionLine(report, style), style),
  ];
  return sections.join("\n\n");
}

function renderEnding(remarks: readonly string[], verdict: string, style: Style): string {
  return style.wrap([...remarks, ...(remarks.length > 0 ? [""] : []), verdict].join("\n"));
}

function clusterLines(
  { routes = [], survivals = [] }: CheckReport,
  style: Style,
  where = "",
): readonly string[] {
  const lines = [
    ...routes.flatMap((route) => routeLines(route, style)),
    ...survivals.flatMap((survival) => survivalLines(survival, style, where)),
  ];
  return lines.length === 0 ? [] : [lines.join("\n")];
}

/** Renders the tables of states and scenarios. A concise report has only the rows that fail. */
function resultTableLines(
  report: CheckReport,
  { isConcise }: ReportContext,
  style: Style,
): readonly string[] {
  const { tables, scenarios, findings } = report;
  const isReported = (demand: Requirement) =>
    quotesFinding(demand) &&
    findings.some((item) => item.rule === demand.rule && isFailure(item, report));
  // Omit a failed scenario if a finding already reports the same failure.
  const failed = scenarios.filter(({ holds, demands, measures, isSilenced }) => {
    const unmet = demands.filter((demand) => !demand.holds);
    const repeatsFinding =
      unmet.length > 0 && !isSilenced && measures.every(isWithinLimit) && unmet.every(isReported);
    return !holds && !repeatsFinding;
  });
  return [
    ...tables
      .map((table) => (isConcise ? { ...table, rows: table.rows.filter(breaks) } : table))
      .filter(({ rows }) => rows.length > 0)
      .map((table) => truthTableLines(table, report, style, isConcise).join("\n")),
    ...scenarioTables(scenarios, style, isConcise ? failed : undefined),
  ];
}

/** Mentions any split brain or overlap of ready nodes that the omitted rows show, and suggests --verbose. */
function omittedRowLines(reports: readonly CheckReport[], style: Style): readonly string[] {
  // After a failure, a note about lnd's own behavior would distract from the cause.
  const overlap = overallOutcome(reports) === "broken" ? [] : describeOverlap(reports);
  const sentences = [...overlap, ...suggestVerbose(reports).map(style.dim)];
  return sentences.length === 0 ? [] : [sentences.join(" ")];
}

const isSummarized = ({ rule }: Finding) => rulesById[rule].isSummarized === true;

/** Renders one line for each rule that describes lnd's own behaviour rather than a mistake in the files. */
function summaryLines(reports: readonly CheckReport[], style: Style): readonly string[] {
  const notes = reports.flatMap(({ findings }) => findings.filter(isSummarized));
  const rules = [...new Set(notes.map(({ rule }) => rule))];
  return rules.map((rule) =>
    style.dim(`Note: ${rulesById[rule].title} (leaderlab explain ${rule}).`),
  );
}

function conclusionLine(report: CheckReport, style: Style): string {
  const conclusion = conclusionOf(report);
  if (isSkipped(report)) return style.dim(`– ${conclusion}`);
  return outcomeOf(report) === "holds"
    ? markPass(summarizePass(report), [report], style)
    : style.bad(`✗ ${conclusion}`);
}

function noticeLines({ notices }: CheckReport, style: Style): readonly string[] {
  const lines = notices.map(({ message, position }) => {
    const location = position === undefined ? "" : `${visibleText(formatPosition(position))}: `;
    return style.dim(style.wrap(`${location}not checked: ${visibleText(message)}`));
  });
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function silencingLines(reports: readonly CheckReport[], style: Style): readonly string[] {
  const lines = describeSilencing(reports).map((line) => style.dim(style.wrap(visibleText(line))));
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function renderSummary(reports: readonly CheckReport[], style: Style): string {
  if (overallOutcome(reports) === "holds") {
    const line = `${describePass(reports)}: ${pluralize(reports.length, "target")} checked.`;
    return markPass(line, reports, style);
  }
  const verdicts = { broken: "failed", "could-not-run": "could not be checked" };
  const clauses = Object.entries(verdicts).flatMap(([outcome, verdict]) => {
    const { length } = reports.filter((report) => outcomeOf(report) === outcome);
    return length > 0 ? [`${length} of ${pluralize(reports.length, "target")} ${verdict}`] : [];
  });
  return style.bad(`✗ ${clauses.join(", and ")}.`);
}

function survivalLines(
  { subject, answers }: Survival,
  style: Style,
  where: string,
): readonly string[] {
  const rows = answers.map(({ question, holds, isUnknown, detail }) => [
    holds ? style.good("✓") : isUnknown ? style.warn("?") : style.bad("✗"),
    `a ${question}`,
    visibleText(detail),
  ]);
  return [
    style.wrap(`Does ${visibleText(subject)}${where} survive …`),
    ...formatTable([], rows).map((row) => style.wrap(`  ${row}`, "✓  a failover  ".length)),
  ];
}

function problemLabel({ isUnjudged }: CheckReport): string {
  return isUnjudged === true ? "Not judged" : "Could not run";
}

function findingLines(finding: Finding, context: ReportContext, style: Style): readonly string[] {
  const { rule, severity, message, subject, advice, position } = finding;
  const tone = { error: style.bad, warning: style.warn, note: style.dim }[severity];
  const location = visibleText(position === undefined ? subject : formatPosition(position));
  const excerptWidth = style.width - `  ${position?.line} | ……`.length;
  const excerpt = position && getExcerpt(context.sourceOf(position.file), position, excerptWidth);
  const lines = [
    style.wrap(`${location}: ${tone(`${severity} ${rule}`)}: ${visibleText(message)}`),
  ];
  if (excerpt !== undefined) {
    const gutter = String(excerpt.line);
    const plain = excerpt.text.replaceAll("\t", " ");
    lines.push(
      `  ${style.dim(`${gutter} |`)} ${visibleText(plain)}`,
      `  ${style.dim(`${" ".repeat(gutter.length)} |`)} ${caretUnder(plain, excerpt.at, excerpt.length, tone)}`,
    );
  }
  if (position !== undefined && subject !== position.file)
    lines.push(style.wrap(`  in ${visibleText(subject)}`));
  if (advice !== "") lines.push(style.wrap(`  ${style.bold("do:")} ${visibleText(advice)}`));
  return lines;
}

/** Returns the carets that underline part of a line, allowing for the width of escaped characters. */
function caretUnder(text: string, at: number, length: number, tone: Style["bad"]): string {
  const measure = (part: string) => displayWidth(visibleText(part));
  const carets = Math.max(1, measure(text.slice(at, at + length)));
  return " ".repeat(measure(text.slice(0, at))) + tone("^".repeat(carets));
}

function truthTableLines(
  table: TruthTable,
  { contract }: CheckReport,
  style: Style,
  isConcise = false,
): readonly string[] {
  const { head, rows } = stateTable(table, contract);
  const showsTime = !isConcise || rows.some(({ runs }) => slowestMs(runs) > 0);
  const cells = rows.map(({ isBroken, state, verdict, others }) => [
    isBroken ? style.bad("✗") : style.good("✓"),
    state,
    isBroken ? style.bad(verdict) : verdict,
    ...(showsTime ? others : others.slice(0, -1)),
  ]);
  const [first = "", ...rest] = formatTable(["", ...head], cells);
  const outputColumn = Math.max(...[first, ...rest].map(displayWidth)) + 2;
  const rowLines = rows.flatMap(({ state, runs }, index) => {
    const line = rest[index] ?? "";
    const output = shortText((runs.find((run) => run.output !== "")?.output ?? "").trim(), 60);
    if (output === "") return line;
    if (outputColumn + displayWidth(output) <= style.width)
      return line + " ".repeat(outputColumn - displayWidth(line)) + style.dim(output);
    // Output that does not fit gets its own line, unless it only repeats the state.
    return output.includes(`"${state}"`) ? line : [line, `     ${style.dim(output)}`];
  });
  const mixedVerdictLines = table.rows
    .filter(({ verdict }) => verdict === "mixed")
    .map(({ state, runs }) => {
      const outcomes = runs.map(({ variant, outcome }) => `${visibleText(variant)}: ${outcome}`);
      return `  ${state}: ${outcomes.join(", ")}`;
    });
  return [
    style.wrap(`${visibleText(table.probe)}, as ${table.role}`),
    style.dim(first),
    ...rowLines,
    ...mixedVerdictLines.map((line) => style.wrap(line)),
  ];
}

/** Renders what is wrong in any file, followed by one summary. A rule's advice is given once. */
function renderBrief(
  reports: readonly CheckReport[],
  context: ReportContext,
  style: Style,
): string {
  const checked = reports.filter((report) => !isSkipped(report));
  const findings: Finding[] = [];
  // Clusters in different overlays often have the same name, so show which file each one is from.
  const hasSeveralClusters = checked.filter(hasCluster).length > 1;
  const parts = checked.flatMap((report) => {
    const lines: string[] = [];
    for (const finding of report.findings) {
      if (isSummarized(finding) || findings.some((other) => isSameFinding(finding, other)))
        continue;
      const isNote = finding.severity === "note";
      const isNewAdvice = !findings.some(
        ({ rule, advice }) => rule === finding.rule && advice === finding.advice,
      );
      if (isNote && !isNewAdvice) continue;
      findings.push(finding);
      const message = isNote ? `${finding.message}. ${finding.advice}` : finding.message;
      const all = findingLines({ ...finding, message }, context, style);
      lines.push((isNewAdvice && !isNote ? all : all.slice(0, 1)).join("\n"));
    }
    const target = shortText(report.target, 200);
    const showsTarget = hasSeveralClusters && hasCluster(report);
    const isUnexplained =
      outcomeOf(report) === "broken" &&
      !report.findings.some((finding) => isFailure(finding, report));
    const showsRows = context.isConcise && (checked.length === 1 || isUnexplained);
    const problems = report.problems.slice(0, maxBriefProblems).map((problem) => {
      const location = startsWithLocation(problem, report) ? "" : `${target}: `;
      return style.bad(`${problemLabel(report)}: ${location}${visibleText(problem)}`);
    });
    return [
      ...(showsTarget ? [style.bold(target)] : []),
      ...clusterLines(report, style, showsTarget ? ` in ${target}` : ""),
      ...lines,
      ...(showsRows
        ? [...resultTableLines(report, context, style), ...noticeLines(report, style)]
        : []),
      ...(isUnexplained ? [style.wrap(`${target}: ${conclusionLine(report, style)}`)] : []),
      ...(problems.length > 0 ? [style.wrap(problems.join("\n"))] : []),
    ];
  });
  const ending = renderEnding(
    [...summaryLines(checked, style), ...omittedRowLines(checked, style)],
    summarizeFolder(reports, findings, context, style),
    style,
  );
  return `${[...parts, ...silencingLines(reports, style), ending].join("\n\n")}\n`;
}

/** This limit allows one problem for each link of a route. */
const maxBriefProblems = 6;

const hasCluster = ({ routes, survivals }: CheckReport) =>
  routes !== undefined || survivals !== undefined;

const startsWithLocation = (problem: string, { target }: CheckReport) =>
  problem.startsWith(target) || /^\S+:\d+:\d+: /.test(problem);
