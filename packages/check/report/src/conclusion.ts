import {
  type CheckOutcome,
  type CheckReport,
  type Finding,
  failsCheck,
  formatList,
  isFailure,
  isSkipped,
  isTimed,
  outcomeOf,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { pluralize, program, quoteForShell, visibleText } from "@leaderlab/text";
import { shortText } from "./short-text.ts";
import { listSilenced } from "./silenced.ts";
import type { Style } from "./style.ts";
import { describeTraffic } from "./traffic.ts";
import { describeUnchecked, summarizeUnchecked } from "./unchecked.ts";
import { describeUnrunProxies, listUnrunProxies } from "./unrun-proxies.ts";

/** The exit code for each outcome. */
export const exitCodes: { readonly [Outcome in CheckOutcome]: 0 | 1 | 2 } = {
  holds: 0,
  broken: 1,
  "could-not-run": 2,
};

/**
 * Combines the outcomes of several reports. `broken` takes precedence. Skipped files do not count,
 * and without any other report the outcome is `could-not-run`.
 */
export function overallOutcome(reports: readonly CheckReport[]): CheckOutcome {
  const outcomes = reports.filter((report) => !isSkipped(report)).map(outcomeOf);
  if (outcomes.includes("broken")) return "broken";
  return outcomes.length === 0 || outcomes.includes("could-not-run") ? "could-not-run" : "holds";
}

/** This limit is generous, because a problem may end in a command with a long path for the user to copy. */
const maxProblemLength = 10_000;

/** Returns one line with a report's verdict, and either its evidence or the next step. */
export function conclusionOf(report: CheckReport): string {
  const outcome = outcomeOf(report);
  const { problems } = report;
  if (report.isUnrelated === true) return "Unrelated to lnd.";
  if (isSkipped(report)) return "Nothing to judge.";
  const silenced = listSilenced([report]).length;
  const silencedNote = silenced === 0 ? "" : ` (${pluralize(silenced, "finding")} silenced)`;
  if (outcome === "could-not-run")
    return `Not judged${silencedNote}: ${shortText(problems[0] ?? "nothing was checked", maxProblemLength)}`;
  if (outcome === "broken")
    return `Broken: ${listFailures(report).join(", ")}${silencedNote}. ${suggestNextStep(report)}`;
  return [summarizePass(report), ...describeScope([report])].join(" ");
}

/** Returns the same as `conclusionOf`, except that a pass only counts what it has not checked. */
export function shortConclusionOf(report: CheckReport): string {
  return outcomeOf(report) === "holds"
    ? [summarizePass(report), ...describeUnrunProxies([report]), summarizeUnchecked([report])].join(
        " ",
      )
    : conclusionOf(report);
}

/** Returns the verdict of a report that passes, with its evidence. */
export function summarizePass(report: CheckReport): string {
  return `${describePass([report])}: ${describeEvidence(report)}.`;
}

/** Lists what is wrong in reports that pass: warnings, missed limits, and disruptions that a cluster does not survive. */
function listConcerns(
  reports: readonly CheckReport[],
  findings: readonly Finding[] = reports.flatMap((report) => report.findings),
): readonly string[] {
  const warnings = findings.filter(({ severity }) => severity === "warning").length;
  const failed = reports
    .flatMap(({ survivals = [] }) => survivals.flatMap(({ answers }) => answers))
    .find(({ holds, isUnknown }) => !holds && !isUnknown);
  const missed = reports
    .flatMap(({ scenarios }) => scenarios)
    .filter(({ tolerated = [] }) => tolerated.some(({ id }) => isTimed(id))).length;
  return [
    ...(warnings === 0 ? [] : [pluralize(warnings, "warning")]),
    ...(missed === 0 ? [] : [`a missed limit in ${pluralize(missed, "scenario")}`]),
    ...(failed === undefined ? [] : [`a ${failed.question} that can fail`]),
  ];
}

/** Returns whether reports have a concern or a proxy that was not run, which rule out a check mark. */
export const hasConcerns = (reports: readonly CheckReport[]) =>
  listConcerns(reports).length + listUnrunProxies(reports).length > 0;

/** The columns that the last line of a pass may take, without its symbol. */
const maxVerdictWidth = 78;

/**
 * Renders a passing verdict with its symbol, color and evidence. The last line fits 80 columns, and
 * whatever does not fit comes in a line before it.
 */
export function markPass(
  verdict: string,
  evidence: string,
  reports: readonly CheckReport[],
  style: Style,
): string {
  const mark = (line: string) =>
    hasConcerns(reports) ? style.warn(`! ${line}`) : style.good(`✓ ${line}`);
  const whole = `${verdict}: ${evidence}.`;
  if (whole.length <= maxVerdictWidth) return mark(whole);
  if (verdict.length < maxVerdictWidth) return `Evidence: ${evidence}.\n${mark(`${verdict}.`)}`;
  return `${whole}\n${mark("No errors, with the reservations above.")}`;
}

/** Says which traffic a passing check has carried, and what it has not checked. */
export const describeScope = (reports: readonly CheckReport[]) => [
  ...describeTraffic(reports.flatMap(({ scenarios }) => scenarios)),
  ...describeUnrunProxies(reports),
  describeUnchecked(reports),
];

/** Describes a pass, such as "No errors, but 2 warnings". Counts warnings in `findings` if it is given. */
export function describePass(
  reports: readonly CheckReport[],
  findings?: readonly Finding[],
): string {
  const { length } = listSilenced(reports);
  const { contract = "serving" } = reports[0] ?? {};
  const flag = contract === "serving" ? "" : ` with --contract ${contract}`;
  const exception = length === 0 ? "" : ` except for ${pluralize(length, "silenced finding")}`;
  const scope = flag + exception;
  const concerns = listConcerns(reports, findings);
  const unrun = listUnrunProxies(reports);
  const clauses = [
    ...(concerns.length === 0 ? [] : [formatList(concerns)]),
    ...(unrun.length === 0
      ? []
      : [`${formatList(unrun)} ${unrun.length > 1 ? "were" : "was"} not run`]),
  ];
  return clauses.length === 0
    ? `No known mistake found${scope}`
    : `No errors${scope}, but ${clauses.join(", and ")}`;
}

function listFailures(report: CheckReport): readonly string[] {
  const { findings, tables, scenarios, problems } = report;
  const errors = new Set(
    findings.filter((finding) => isFailure(finding, report)).map(({ rule }) => rule),
  );
  const rows = tables.flatMap((table) => table.rows);
  const wrongStates = rows.filter(failsCheck).length;
  const failed = scenarios.filter(failsCheck).length;
  return [
    ...(errors.size > 0 ? [formatList([...errors])] : []),
    ...(wrongStates > 0 ? [`${wrongStates} of ${pluralize(rows.length, "state")} wrong`] : []),
    ...(failed > 0 ? [`${failed} of ${pluralize(scenarios.length, "scenario")} broken`] : []),
    ...(problems.length > 0 ? [`${pluralize(problems.length, "part")} not judged`] : []),
  ];
}

function suggestNextStep(report: CheckReport): string {
  const { target, findings, tables, scenarios } = report;
  const errors = findings.filter((finding) => isFailure(finding, report));
  const isFixable = errors.some(
    ({ edits, position }) => edits !== undefined && position?.file === target,
  );
  if (isFixable && target !== "-") {
    return `Next: ${program} fix ${visibleText(quoteForShell(target))}`;
  }
  // With --strict, warnings about traffic fail the check too, but an error matters more.
  const first = errors.find(({ severity }) => severity === "error") ?? errors[0];
  if (first !== undefined) return `Next: ${program} explain ${first.rule}`;
  const table = tables.find(({ rows }) => rows.some(failsCheck));
  const state = table?.rows.find(failsCheck);
  if (table !== undefined && state !== undefined) {
    return `Next: see what it does in ${state.state}, in the table of ${shortText(table.probe, 80)}`;
  }
  const { scenario = "", demands = [] } = scenarios.find(failsCheck) ?? {};
  const unmet = demands.find(({ holds }) => !holds);
  const cause = unmet?.detail ? ` (${shortText(unmet.detail, 120)})` : "";
  return `Next: see the scenario ${shortText(scenario, 80)}${cause}; --format html draws it`;
}

/** Counts what a passing report has exercised. */
export function describeEvidence(report: CheckReport): string {
  const { probes, tables, scenarios, evidence, silenced } = report;
  const rows = tables.reduce((sum, table) => sum + table.rows.length, 0);
  const parts = [
    ...(probes.length > 0 ? [pluralize(probes.length, "probe")] : []),
    ...(rows > 0 ? [pluralize(rows, "state")] : []),
    ...(scenarios.length > 0 ? [pluralize(scenarios.length, "scenario")] : []),
  ];
  if (parts.length > 0) return parts.join(", ");
  const claim =
    silenced === undefined && listConcerns([report]).length === 0
      ? "no rule is broken"
      : "no other rule is broken";
  if (evidence === undefined) return claim;
  const unit = evidence.kind in proxyFormats ? "backend" : "configuration";
  return `${claim} in ${pluralize(evidence.linted, unit)}`;
}
