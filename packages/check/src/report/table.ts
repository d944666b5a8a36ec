import { pluralize, quoteForShell } from "@leaderlab/options";
import {
  type CheckReport,
  isSkipped,
  outcomeOf,
  type Survival,
  type TruthTable,
} from "../model/check-report.ts";
import type { Finding } from "../model/finding.ts";
import { isSameFinding } from "../model/finding.ts";
import { formatPosition } from "../model/format.ts";
import { conclusionOf, describePass, overallOutcome } from "./conclusion.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { noteIncompleteRoutes, routeLines } from "./route-text.ts";
import { scenarioTables } from "./scenario-tables.ts";
import { describeSilencing, listSilenced } from "./silenced.ts";
import { getExcerpt } from "./source-excerpt.ts";
import { stateTable } from "./state-table.ts";
import { columns, createStyle, type Style } from "./style.ts";
import { shortText, visibleText } from "./visible-text.ts";

/**
 * Formats reports for a terminal: findings with source excerpts, truth tables, scenarios and a
 * one-line conclusion.
 */
export const formatTable: ReportFormat = (reports, context) => {
  const style = createStyle(context.hasColor);
  if (context.isBrief === true) return renderBrief(reports, context, style);
  const related = reports.filter((report) => report.isUnrelated !== true);
  const parts = related.map((report) => renderReport(report, context, style));
  const checkedReports = related.filter((report) => !isSkipped(report));
  if (related.length > 1 && checkedReports.length > 0)
    parts.push(renderSummary(checkedReports, style));
  const unrelatedCount = reports.length - related.length;
  if (unrelatedCount > 0) {
    parts.push(
      style.dim(
        `${pluralize(unrelatedCount, "file")} ${unrelatedCount === 1 ? "has" : "have"} nothing to do with lnd`,
      ),
    );
  }
  return `${parts.join("\n\n")}\n`;
};

function renderReport(report: CheckReport, context: ReportContext, style: Style): string {
  const { findings, tables, scenarios, problems, survivals = [] } = report;
  const sections = [
    style.bold(shortText(report.target, 200)),
    ...(report.routes ?? []).map((route) => routeLines(route, style).join("\n")),
    ...survivals.map((survival) => survivalLines(survival, style).join("\n")),
    ...findings.map((finding) => findingLines(finding, context, style).join("\n")),
    ...silencingLines([report], style),
    ...tables.map((table) => tableLines(table, report, style).join("\n")),
    ...scenarioTables(scenarios, style),
    ...noticeLines(report, style),
    // The conclusion already shows the first problem, unless the outcome is `broken`.
    ...problems
      .slice(outcomeOf(report) === "broken" ? 0 : 1)
      .map((problem) => style.bad(`${problemLabel(report)}: ${visibleText(problem)}`)),
    conclusionLine(report, style),
  ];
  return sections.join("\n\n");
}

function conclusionLine(report: CheckReport, style: Style): string {
  const conclusion = conclusionOf(report);
  if (isSkipped(report)) return style.dim(`– ${conclusion}`);
  return outcomeOf(report) === "holds"
    ? style.good(`✓ ${conclusion}`)
    : style.bad(`✗ ${conclusion}`);
}

/** Renders all notices as one paragraph. */
function noticeLines({ notices }: CheckReport, style: Style): readonly string[] {
  const lines = notices.map(({ message, position }) => {
    const location = position === undefined ? "" : `${visibleText(formatPosition(position))}: `;
    return style.dim(`${location}not checked: ${visibleText(message)}`);
  });
  return lines.length === 0 ? [] : [lines.join("\n")];
}

/** Renders the silenced findings and the unused comments as one paragraph. */
function silencingLines(reports: readonly CheckReport[], style: Style): readonly string[] {
  const lines = describeSilencing(reports).map((line) => style.dim(visibleText(line)));
  return lines.length === 0 ? [] : [lines.join("\n")];
}

function renderSummary(reports: readonly CheckReport[], style: Style): string {
  const failedCount = reports.filter((report) => outcomeOf(report) !== "holds").length;
  if (overallOutcome(reports) === "holds")
    return style.good(
      `✓ ${describePass(reports)}: ${pluralize(reports.length, "target")} checked.${noteIncompleteRoutes(reports)}`,
    );
  return style.bad(`✗ ${failedCount} of ${pluralize(reports.length, "target")} failed.`);
}

/** Renders whether a cluster survives a failover, a rollout and a drain. */
function survivalLines({ subject, answers }: Survival, style: Style): readonly string[] {
  const rows = answers.map(({ question, holds, isUnknown, detail }) => [
    holds ? style.good("✓") : isUnknown ? style.warn("?") : style.bad("✗"),
    `a ${question}`,
    visibleText(detail),
  ]);
  return [`Does ${visibleText(subject)} survive …`, ...columns(rows).map((row) => `  ${row}`)];
}

function problemLabel({ isUnjudged }: CheckReport): string {
  return isUnjudged === true ? "Not judged" : "Could not run";
}

function findingLines(finding: Finding, context: ReportContext, style: Style): readonly string[] {
  const { rule, severity, message, subject, advice, position } = finding;
  const tone = { error: style.bad, warning: style.warn, note: style.dim }[severity];
  const location = visibleText(position === undefined ? subject : formatPosition(position));
  const excerpt =
    position === undefined ? undefined : getExcerpt(context.sourceOf(position.file), position);
  const lines = [`${location}: ${tone(`${severity} ${rule}`)}: ${visibleText(message)}`];
  if (excerpt !== undefined) {
    const gutter = String(excerpt.line);
    const plain = excerpt.text.replaceAll("\t", " ");
    lines.push(
      `  ${style.dim(`${gutter} |`)} ${visibleText(plain)}`,
      `  ${style.dim(`${" ".repeat(gutter.length)} |`)} ${caretUnder(plain, excerpt.at, excerpt.length, tone)}`,
    );
  }
  if (position !== undefined) lines.push(`  in ${visibleText(subject)}`);
  if (advice !== "") lines.push(`  ${style.bold("do:")} ${visibleText(advice)}`);
  return lines;
}

/**
 * Returns the carets that underline part of a printed line. They allow for escapes, which are wider
 * than the characters they replace.
 */
function caretUnder(text: string, at: number, length: number, tone: Style["bad"]): string {
  const displayWidth = (part: string) => [...visibleText(part)].length;
  const carets = Math.max(1, displayWidth(text.slice(at, at + length)));
  return " ".repeat(displayWidth(text.slice(0, at))) + tone("^".repeat(carets));
}

function tableLines(table: TruthTable, { contract }: CheckReport, style: Style): readonly string[] {
  const { head, rows } = stateTable(table, contract);
  const cells = rows.map(({ isBroken, state, verdict, others, runs }) => [
    isBroken ? style.bad("✗") : style.good("✓"),
    state,
    isBroken ? style.bad(verdict) : verdict,
    ...others,
    style.dim(shortText((runs.find(({ output }) => output !== "")?.output ?? "").trim(), 60)),
  ]);
  const [first = "", ...rest] = columns([["", ...head, ""], ...cells]);
  const mixedVerdictLines = table.rows.flatMap(({ state, verdict, runs }) =>
    verdict === "mixed"
      ? [
          `  ${state}: ${runs.map(({ variant, outcome }) => `${visibleText(variant)}: ${outcome}`).join(", ")}`,
        ]
      : [],
  );
  return [
    `${visibleText(table.probe)}, as ${table.role}`,
    style.dim(first),
    ...rest,
    ...mixedVerdictLines,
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
  const parts = checked.flatMap((report) => {
    const lines = report.findings.flatMap((finding) => {
      const isFirst = !findings.some(
        ({ rule, advice }) => rule === finding.rule && advice === finding.advice,
      );
      if (
        findings.some((other) => isSameFinding(finding, other)) ||
        (finding.severity === "note" && !isFirst)
      )
        return [];
      findings.push(finding);
      const all = findingLines(finding, context, style);
      if (finding.severity === "note") return [`${all[0]}. ${visibleText(finding.advice)}`];
      return [(isFirst ? all : all.slice(0, 1)).join("\n")];
    });
    const target = shortText(report.target, 200);
    const isUnexplained =
      outcomeOf(report) === "broken" &&
      report.findings.every(({ severity }) => severity !== "error");
    const problems = report.problems
      .slice(0, maxBriefProblems)
      .map((problem) =>
        style.bad(
          `${problemLabel(report)}: ${problem.startsWith(report.target) ? "" : `${target}: `}${visibleText(problem)}`,
        ),
      );
    return [
      ...(report.routes ?? []).map((route) => routeLines(route, style).join("\n")),
      ...(report.survivals ?? []).map((survival) => survivalLines(survival, style).join("\n")),
      ...lines,
      ...(isUnexplained ? [`${target}: ${conclusionLine(report, style)}`] : []),
      ...(problems.length > 0 ? [problems.join("\n")] : []),
    ];
  });
  return `${[...parts, ...silencingLines(reports, style), summarizeFolder(reports, findings, context, style)].join("\n\n")}\n`;
}

const maxBriefProblems = 3;

/** Returns the Chart.yaml of each Helm chart that was judged. */
function listCharts(reports: readonly CheckReport[], { sourceOf }: ReportContext): string[] {
  return reports
    .filter((report) => report.evidence?.kind === "kubernetes")
    .filter((report) => outcomeOf(report) !== "could-not-run")
    .flatMap(({ target }) => {
      const paths = [`${target}/Chart.yaml`, ...(target === "." ? ["Chart.yaml"] : [])];
      return paths.find((path) => findSource(path, sourceOf)) ?? [];
    });
}

/** A caller's `sourceOf` may throw for a path that no finding names. */
function findSource(path: string, sourceOf: ReportContext["sourceOf"]): string | undefined {
  try {
    return sourceOf(path);
  } catch {
    return undefined;
  }
}

const suggestDetails = (chart: string | undefined) =>
  chart === undefined
    ? "For a file's states and scenarios, run leaderlab check FILE."
    : `For its states and scenarios, run leaderlab check ${visibleText(quoteForShell(chart))}.`;

function summarizeFolder(
  reports: readonly CheckReport[],
  findings: readonly Finding[],
  context: ReportContext,
  style: Style,
): string {
  const checked = reports.filter((report) => !isSkipped(report));
  const sum = (measure: (report: CheckReport) => number) =>
    checked.reduce((total, report) => total + measure(report), 0);
  const counts = (pairs: readonly (readonly [number, string])[]) =>
    pairs.flatMap(([number, noun]) => (number > 0 ? [pluralize(number, noun)] : []));
  const withSeverity = (name: string) =>
    findings.filter(({ severity }) => severity === name).length;
  const undecided = sum((report) => Number(outcomeOf(report) === "could-not-run"));
  const judged = checked.length - undecided;
  const scripts = reports.filter(
    (report) => isSkipped(report) && report.isEmpty && report.evidence?.kind === "script",
  ).length;
  const skipped = reports.length - checked.length - scripts;
  const evidence = counts([
    [sum(({ probes }) => probes.length), "probe"],
    [sum(({ scenarios }) => scenarios.length), "scenario"],
  ]);
  const charts = listCharts(checked, context);
  const targets = counts([
    [charts.length, "chart"],
    [judged - charts.length, "file"],
  ]).join(" and ");
  const outcome = overallOutcome(reports);
  const details = [
    ...counts([
      [withSeverity("error"), "error"],
      [withSeverity("warning"), "warning"],
      [outcome === "holds" ? 0 : listSilenced(reports).length, "silenced finding"],
    ]),
    ...(judged > 0
      ? [`${targets} checked${evidence.length > 0 ? ` (${evidence.join(", ")})` : ""}`]
      : []),
    ...(undecided > 0 && (judged > 0 || checked.some(({ evidence }) => evidence !== undefined))
      ? [`${undecided} not judged`]
      : []),
    ...(scripts > 0 ? [`${pluralize(scripts, "script")} not judged`] : []),
    ...(skipped > 0 ? [`${pluralize(skipped, judged > 0 ? "other file" : "file")} skipped`] : []),
  ].join(", ");
  const verdict = {
    holds: `✓ ${describePass(reports)}`,
    broken: "✗ Broken",
    "could-not-run": "✗ Inconclusive",
  }[outcome];
  const hint =
    judged > 0 ? `\n${style.dim(suggestDetails(judged === 1 ? charts[0] : undefined))}` : "";
  return (
    (outcome === "holds" ? style.good : style.bad)(
      `${verdict}${details === "" ? "" : `: ${details}`}.${outcome === "holds" ? noteIncompleteRoutes(reports) : ""}`,
    ) + hint
  );
}
