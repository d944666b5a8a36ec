import {
  type CheckReport,
  formatPosition,
  isSkipped,
  type Notice,
  outcomeOf,
  type Survival,
  slowestMs,
  type TruthTable,
} from "@leaderlab/check-model";
import { displayWidth, formatTable, pluralize, visibleText } from "@leaderlab/text";
import {
  conclusionOf,
  describeEvidence,
  describePass,
  markPass,
  overallOutcome,
} from "./conclusion.ts";
import { routeLines } from "./route-text.ts";
import { shortText } from "./short-text.ts";
import { describeSilencing } from "./silenced.ts";
import { stateTable } from "./state-table.ts";
import type { Style } from "./style.ts";

/** Joins lines into a section of a terminal report. Without lines, there is no section. */
export const toSection = (lines: readonly string[]) =>
  lines.length === 0 ? [] : [lines.join("\n")];

const maxListed = 3;

/** Lists the first items and counts the rest, as in `a, b, c and 2 more places`. */
export function formatFirst(items: readonly string[], noun: string): string {
  const shown = items.slice(0, maxListed).join(", ");
  const omitted = items.length - maxListed;
  return omitted > 0 ? `${shown} and ${pluralize(omitted, `more ${noun}`)}` : shown;
}

/** Renders the routes of a report's clusters, and what each cluster survives. */
export function clusterSection(
  { routes = [], survivals = [] }: CheckReport,
  style: Style,
  showsAdvice = true,
): readonly string[] {
  return toSection([
    ...routes.flatMap((route) => routeLines(route, style, showsAdvice)),
    ...survivals.flatMap((survival) => survivalLines(survival, style)),
  ]);
}

function survivalLines({ subject, answers }: Survival, style: Style): readonly string[] {
  const rows = answers.map(({ question, holds, isUnknown, isTolerated, detail }, index) => {
    const failure = isTolerated ? style.warn("!") : style.bad("✗");
    return [
      holds ? style.good("✓") : isUnknown ? style.warn("?") : failure,
      `a ${question}`,
      !holds && detail === answers[index - 1]?.detail ? "the same" : visibleText(detail),
    ];
  });
  return [
    style.wrap(`Does ${visibleText(subject)} survive …`),
    ...formatTable([], rows).map((row) => style.wrap(`  ${row}`, "✓  a failover  ".length)),
  ];
}

export function noticeLines(notices: readonly Notice[], style: Style): readonly string[] {
  return notices.map(({ message, position }) => {
    const location = position === undefined ? "" : `${visibleText(formatPosition(position))}: `;
    return style.dim(style.wrap(`${location}not checked: ${visibleText(message)}`));
  });
}

export function silencingSection(reports: readonly CheckReport[], style: Style): readonly string[] {
  return toSection(
    describeSilencing(reports).map((line) => style.dim(style.wrap(visibleText(line)))),
  );
}

/** Renders something that could not be done. `location` comes before the problem's text. */
export function problemLine(problem: string, style: Style, location = ""): string {
  return style.wrap(style.bad(`Not judged: ${location}${visibleText(problem)}`));
}

/** Returns the problems that a report's conclusion does not show. */
export const listOtherProblems = (report: CheckReport) =>
  report.problems.slice(outcomeOf(report) === "broken" ? 0 : 1);

export function truthTableLines(
  table: TruthTable,
  { contract }: CheckReport,
  style: Style,
  hidesZeroTimes = false,
): readonly string[] {
  const { head, rows } = stateTable(table, contract);
  const showsTime = !hidesZeroTimes || rows.some(({ runs }) => slowestMs(runs) > 0);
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

export function renderEnding(remarks: readonly string[], verdict: string, style: Style): string {
  return style.wrap([...remarks, ...(remarks.length > 0 ? [""] : []), verdict].join("\n"));
}

export function conclusionLine(report: CheckReport, style: Style): string {
  const conclusion = conclusionOf(report);
  if (isSkipped(report)) return style.dim(`– ${conclusion}`);
  return outcomeOf(report) === "holds"
    ? markPass(describePass([report]), describeEvidence(report), [report], style)
    : style.bad(`✗ ${conclusion}`);
}

export function renderSummary(reports: readonly CheckReport[], style: Style): string {
  if (overallOutcome(reports) === "holds") {
    const evidence = `${pluralize(reports.length, "target")} checked`;
    return markPass(describePass(reports), evidence, reports, style);
  }
  const verdicts = { broken: "failed", "could-not-run": "not judged" };
  const clauses = Object.entries(verdicts).flatMap(([outcome, verdict]) => {
    const { length } = reports.filter((report) => outcomeOf(report) === outcome);
    return length > 0 ? [`${length} of ${pluralize(reports.length, "target")} ${verdict}`] : [];
  });
  return style.bad(`✗ ${clauses.join(", and ")}.`);
}

export function unrelatedSection(reports: readonly CheckReport[], style: Style): readonly string[] {
  const { length } = reports.filter(({ isUnrelated }) => isUnrelated === true);
  const verb = length === 1 ? "has" : "have";
  return length === 0
    ? []
    : [style.dim(`${pluralize(length, "file")} ${verb} nothing to do with lnd`)];
}
