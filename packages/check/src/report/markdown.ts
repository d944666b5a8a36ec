import { type CheckReport, isSkipped, outcomeOf, type TruthTable } from "../model/check-report.ts";
import { formatPosition } from "../model/format.ts";
import { conclusionOf } from "./conclusion.ts";
import { isWithinLimit, measureWord } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";
import { stateTable } from "./state-table.ts";
import { visibleText } from "./visible-text.ts";

/** For a comment on a pull request, or a job's summary: GitHub's Markdown without HTML. */
export const asMarkdown: ReportFormat = (reports) =>
  `${reports.map((report) => onePart(report).join("\n\n")).join("\n\n")}\n`;

function onePart(report: CheckReport): readonly string[] {
  const { target, findings, tables, scenarios, notices, problems } = report;
  const mark = isSkipped(report) ? "➖" : outcomeOf(report) === "holds" ? "✅" : "❌";
  return [
    `## ${mark} ${code(target)}`,
    escaped(conclusionOf(report)),
    ...(findings.length > 0 ? [findingTable(report)] : []),
    ...tables.flatMap((table) => [
      `### ${escaped(table.probe)} (${table.role})`,
      stateCells(table, report),
    ]),
    ...(scenarios.length > 0 ? ["### Over time", scenarioTable(report)] : []),
    ...(notices.length > 0
      ? [`Not checked:\n\n${notices.map(({ message }) => `- ${escaped(message)}`).join("\n")}`]
      : []),
    ...(problems.length > 0
      ? [`Could not run:\n\n${problems.map((problem) => `- ${escaped(problem)}`).join("\n")}`]
      : []),
  ];
}

function findingTable({ findings }: CheckReport): string {
  return table(
    ["rule", "where", "what", "do"],
    findings.map(({ rule, severity, message, subject, advice, position }) => [
      `${severity === "error" ? "❌" : "⚠️"} ${rule}`,
      position === undefined ? escaped(subject) : codeCell(formatPosition(position)),
      escaped(message),
      escaped(advice),
    ]),
  );
}

function stateCells(truth: TruthTable, { contract }: CheckReport): string {
  const { head, rows } = stateTable(truth, contract);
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

function scenarioTable({ scenarios }: CheckReport): string {
  return table(
    ["", "scenario", "of", "measured", "broken"],
    scenarios.map(({ scenario, subject, holds, demands, measures }) => [
      holds ? "✅" : "❌",
      escaped(scenario),
      escaped(subject),
      measures.map((measure) => escaped(measureWord(measure))).join("<br>"),
      [
        ...demands
          .filter((demand) => !demand.holds)
          .map(({ name, detail }) => escaped(`${name}: ${detail}`)),
        ...measures.filter((measure) => !isWithinLimit(measure)).map(({ name }) => escaped(name)),
      ].join("<br>"),
    ]),
  );
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [line(head), line(head.map(() => "---")), ...rows.map(line)].join("\n");
}

/** Escapes every character with a meaning in Markdown or HTML, including mentions of users and issues. */
function escaped(text: string): string {
  return visibleText(text)
    .replace(/[\\`*_{}[\]()<>#+!|~$&:-]/g, "\\$&")
    .replaceAll("@", "@\u2060");
}

/** In a table, a `|` needs its `\` in code as well. */
function codeCell(text: string): string {
  return code(text).replaceAll("|", "\\|");
}

/** A code span, with more backticks around it than inside it. */
function code(text: string): string {
  const plain = visibleText(text);
  const longest = Math.max(0, ...[...plain.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = "`".repeat(longest + 1);
  return `${fence} ${plain} ${fence}`;
}
