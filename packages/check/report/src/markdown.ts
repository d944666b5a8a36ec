import {
  type CheckReport,
  formatPosition,
  isSkipped,
  outcomeOf,
  rateScenario,
  type TruthTable,
} from "@leaderlab/check-model";
import { visibleText } from "@leaderlab/text";
import { conclusionOf, hasConcerns } from "./conclusion.ts";
import { listRemarks } from "./remarks.ts";
import { formatMeasure, isWithinLimit } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";
import { formatRoute, listMissingParts } from "./route-text.ts";
import { describeSilencing, markSilenced } from "./silenced.ts";
import { stateTable } from "./state-table.ts";

/** Formats reports as GitHub Markdown, for a pull request comment or a job summary. */
export const formatMarkdown: ReportFormat = (reports) =>
  `${reports.map((report) => renderReport(report).join("\n\n")).join("\n\n")}\n`;

function renderReport(report: CheckReport): readonly string[] {
  const { target, findings, tables, scenarios, notices, problems } = report;
  const passMark = hasConcerns([report]) ? "⚠️" : "✅";
  const mark = isSkipped(report) ? "➖" : outcomeOf(report) === "holds" ? passMark : "❌";
  const unchecked = notices.map(({ message }) => message);
  const silencing = describeSilencing([report]);
  return [
    `## ${mark} ${codeSpan(target)}`,
    ...[conclusionOf(report), ...listRemarks([report])].map(escapeMarkdown),
    ...(report.routes ?? []).flatMap((route) =>
      [formatRoute(route), ...listMissingParts(route)].map(escapeMarkdown),
    ),
    ...(findings.length > 0 ? [renderFindings(report)] : []),
    ...(silencing.length > 0 ? [renderList(silencing)] : []),
    ...tables.flatMap((table) => [
      `### ${escapeMarkdown(table.probe)} (${table.role})`,
      renderStates(table, report),
    ]),
    ...(scenarios.length > 0 ? ["### Over time", renderScenarios(report)] : []),
    ...(unchecked.length > 0 ? [`Not checked:\n\n${renderList(unchecked)}`] : []),
    ...(problems.length > 0 ? [`Not judged:\n\n${renderList(problems)}`] : []),
  ];
}

const renderList = (lines: readonly string[]) =>
  lines.map((line) => `- ${escapeMarkdown(line)}`).join("\n");

function renderFindings({ findings }: CheckReport): string {
  return table(
    ["rule", "where", "what", "do"],
    findings.map(({ rule, severity, message, subject, advice, position }) => [
      `${severity === "error" ? "❌" : "⚠️"} ${rule}`,
      position === undefined ? escapeMarkdown(subject) : codeCell(formatPosition(position)),
      escapeMarkdown(message),
      escapeMarkdown(advice),
    ]),
  );
}

function renderStates(truthTable: TruthTable, { contract }: CheckReport): string {
  const { head, rows } = stateTable(truthTable, contract);
  return table(
    ["", ...head],
    rows.map(({ isBroken, state, verdict, others }) => [
      isBroken ? "❌" : "✅",
      state,
      verdict,
      ...others,
    ]),
  );
}

function renderScenarios({ scenarios }: CheckReport): string {
  return table(
    ["", "scenario", "of", "measured", "broken"],
    scenarios.map((verdict) => [
      { kept: "✅", warned: "⚠️", broken: "❌" }[rateScenario(verdict)],
      escapeMarkdown(markSilenced(verdict.scenario, verdict)),
      escapeMarkdown(verdict.subject),
      verdict.measures.map((measure) => escapeMarkdown(formatMeasure(measure))).join("<br>"),
      [
        ...[...verdict.demands, ...(verdict.tolerated ?? [])]
          .filter((demand) => !demand.holds)
          .map(({ name, detail }) => escapeMarkdown(`${name}: ${detail}`)),
        ...verdict.measures
          .filter((measure) => !isWithinLimit(measure))
          .map(({ name }) => escapeMarkdown(name)),
      ].join("<br>"),
    ]),
  );
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [line(head), line(head.map(() => "---")), ...rows.map(line)].join("\n");
}

/** Escapes Markdown and HTML. An invisible word joiner after `@` keeps GitHub from notifying a user. */
function escapeMarkdown(text: string): string {
  return visibleText(text)
    .replace(/[\\`*_{}[\]()<>#+!|~$&:-]/g, "\\$&")
    .replaceAll("@", "@\u2060");
}

/** Formats a code span for a table cell, where `|` must be escaped even in code. */
function codeCell(text: string): string {
  return codeSpan(text).replaceAll("|", "\\|");
}

/** Formats a code span. Its delimiter is longer than any run of backticks in the text. */
function codeSpan(text: string): string {
  const plain = visibleText(text);
  const longest = Math.max(0, ...[...plain.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = "`".repeat(longest + 1);
  return `${fence} ${plain} ${fence}`;
}
