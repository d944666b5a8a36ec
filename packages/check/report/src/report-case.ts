import { ruleTable } from "@leaderlab/check-lint";
import {
  breaks,
  type CheckReport,
  type Finding,
  formatDuration,
  formatExitCodes,
  formatExpected,
  formatSample,
  formatVerdict,
  isFailure,
  type Measure,
  outageMeasure,
  type Position,
  type RuleId,
  type ScenarioVerdict,
  type StateVerdict,
  slowestMs,
  type TruthTable,
} from "@leaderlab/check-model";
import { formatRoute, listMissingParts } from "./route-text.ts";
import { describeSilenced } from "./silenced.ts";
import { describeUnrunProxies } from "./unrun-proxies.ts";

/** One assertion of a check, as listed by JUnit, TAP and test runners. */
export interface ReportCase {
  /**
   * Unique within the report. It is built from names rather than line numbers, so it survives
   * edits. Duplicates get a suffix such as `#2`.
   */
  readonly id: string;
  /** `rules`, or the name of a probe or scenario. */
  readonly group: string;
  readonly name: string;
  /** `skipped` means that the input was not understood or the failure was silenced, and `errored` that the check could not run. */
  readonly outcome: "passed" | "failed" | "skipped" | "errored";
  /** The result as a sentence; empty when there is nothing to add. */
  readonly message: string;
  readonly detail: readonly string[];
  /** Whether it is a silenced finding, or a failure that such a finding explains. */
  readonly isSilenced?: boolean;
  readonly durationMs?: number;
  readonly rule?: RuleId;
  readonly position?: Position;
}

/** A case with its severity and its finding, which the public `ReportCase` omits. */
export type RatedCase = ReportCase &
  Partial<Pick<Finding, "severity">> & { readonly finding?: Finding };

/** Flattens a report into cases: rules, states and scenarios, followed by notices and problems. */
export function casesOf(report: CheckReport): readonly ReportCase[] {
  return listRatedCases(report).map(({ severity: _severity, finding: _finding, ...item }) => item);
}

/** Returns the same cases as `casesOf`, with their severities. */
export function listRatedCases(report: CheckReport): readonly RatedCase[] {
  return withUniqueIds([
    ...ruleCases(report),
    ...listRunCases(report),
    ...silencingCases(report),
    ...routeCases(report),
    ...report.notices.map(({ message, position }) => ({
      id: `notice/${message}`,
      group: "rules",
      name: `not checked: ${message}`,
      outcome: "skipped" as const,
      message,
      detail: [],
      ...(position !== undefined && { position }),
    })),
    ...describeUnrunProxies([report]).map((message) => ({
      id: "notice/unrun-proxies",
      group: "rules",
      name: "not checked: traffic through the proxy",
      outcome: "skipped" as const,
      message,
      detail: [],
    })),
    ...report.problems.map((problem) => ({
      id: `problem/${problem}`,
      group: "problems",
      name: "the check could run",
      outcome: "errored" as const,
      message: problem,
      detail: [],
    })),
  ]);
}

/** Returns the cases of a report's states and scenarios. */
export function listRunCases(report: CheckReport): readonly ReportCase[] {
  return [
    ...report.tables.flatMap((table) =>
      table.rows.map((row) => skipIfSilenced(stateCase(report, table, row), row)),
    ),
    ...report.scenarios.flatMap((scenario) =>
      scenarioCases(scenario).map((item) => skipIfSilenced(item, scenario)),
    ),
  ];
}

function ruleCases(report: CheckReport): readonly RatedCase[] {
  const { target, probes, findings, tables, silenced = [] } = report;
  const all = [...findings, ...silenced];
  const subjectsWithFindings = new Set(all.map(({ subject }) => subject));
  const subjects = probes.length > 0 ? probes.map(({ name }) => name) : [target];
  const cleanSubjects = subjects.filter((subject) => !subjectsWithFindings.has(subject));
  const listsCleanSubjects = probes.length > 0 || (tables.length > 0 && all.length === 0);
  return [
    ...findings.map((finding) => ({
      ...findingCase(finding, isFailure(finding, report) ? "failed" : "passed"),
      finding,
    })),
    ...(listsCleanSubjects ? cleanSubjects : []).map((subject) => ({
      id: `rules/${subject}`,
      group: "rules",
      name: `${subject} breaks no rule`,
      outcome: "passed" as const,
      message: "",
      detail: [],
    })),
  ];
}

/** Returns a case for each route without a broken link. Broken links are reported as findings. */
function routeCases({ routes = [] }: CheckReport): readonly ReportCase[] {
  return routes
    .filter(({ links }) => links.every(({ status }) => status !== "broken"))
    .map((route) => ({
      id: `route/${route.subject}`,
      group: "route",
      name: `clients reach the leader of ${route.subject}`,
      outcome: route.links.every(({ status }) => status === "sound") ? "passed" : "skipped",
      message: formatRoute(route),
      detail: listMissingParts(route),
    }));
}

function findingCase(
  { rule, severity, message, subject, advice, position }: Finding,
  outcome: ReportCase["outcome"],
): RatedCase {
  return {
    id: `rules/${subject}/${rule}`,
    group: "rules",
    name: `${subject}: ${rule}, ${ruleTable[rule].title}`,
    outcome,
    message: `${severity}: ${message}`,
    severity,
    detail: [advice],
    rule,
    ...(position !== undefined && { position }),
  };
}

function silencingCases({ silenced = [], unusedIgnores = [] }: CheckReport): readonly RatedCase[] {
  return [
    ...silenced.map((finding) => ({
      ...findingCase(finding, "skipped"),
      message: describeSilenced(finding),
      isSilenced: true,
    })),
    ...unusedIgnores.map(({ message, position }) => ({
      id: `comments/${position.file}`,
      group: "rules",
      name: "an unused leaderlab-ignore comment",
      outcome: "passed" as const,
      message: `warning: ${message}`,
      severity: "warning" as const,
      detail: [],
      position,
    })),
  ];
}

function skipIfSilenced(item: ReportCase, result: StateVerdict | ScenarioVerdict): ReportCase {
  if (result.isSilenced !== true || item.outcome !== "failed") return item;
  return { ...item, outcome: "skipped", message: `silenced: ${item.message}`, isSilenced: true };
}

function stateCase(
  report: CheckReport,
  { probe, role }: TruthTable,
  row: StateVerdict,
): ReportCase {
  const { state, verdict, expected, runs } = row;
  const actual = formatVerdict(role, verdict);
  const position = report.probes.find(({ name }) => name === probe)?.position;
  const isBroken = breaks(row);
  return {
    id: `states/${probe}/${state}`,
    group: probe,
    name: `${probe}: ${expected === "either" ? "anything" : formatExpected(role, expected)} in ${state}`,
    outcome: isBroken ? "failed" : "passed",
    message: isBroken
      ? `${actual} in ${state}, expected ${formatExpected(role, expected)} (contract: ${report.contract}); exit code ${formatExitCodes(runs)}`
      : "",
    detail: runs.map(
      ({ variant, outcome, exitCode, durationMs, output }) =>
        `${variant === "" ? "run" : variant}: ${outcome}, exit code ${exitCode ?? "none"}, ` +
        `${formatDuration(durationMs)}${output === "" ? "" : `: ${output}`}`,
    ),
    durationMs: slowestMs(runs),
    ...(position !== undefined && { position }),
  };
}

/**
 * Returns a case for each requirement and each measure with a limit. If those do not show the
 * scenario's outcome, a case for the scenario itself is added.
 */
function scenarioCases(verdict: ScenarioVerdict): readonly ReportCase[] {
  const { scenario, subject, holds, demands, tolerated = [], measures } = verdict;
  const group = `${subject}: ${scenario}`;
  const createCase = (name: string, isMet: boolean, message: string): ReportCase => ({
    id: `scenarios/${subject}/${scenario}/${name}`,
    group,
    name: `${group}: ${name}`,
    outcome: isMet ? "passed" : "failed",
    message,
    detail: measures.map(formatMeasure),
  });
  const cases = [
    ...demands.map(({ name, holds: isMet, detail }) => createCase(name, isMet, detail)),
    // The finding of a tolerated requirement decides whether the check fails.
    ...tolerated.map(({ name, detail }) => ({
      ...createCase(name, true, `not met: ${detail}`),
      outcome: "skipped" as const,
    })),
    ...measures
      .filter(({ limit }) => limit !== undefined)
      .map((measure) => createCase(measure.name, isWithinLimit(measure), formatMeasure(measure))),
  ];
  const showsOutcome =
    cases.some(({ outcome }) => outcome === "failed") || (holds && cases.length > 0);
  return showsOutcome
    ? cases
    : [...cases, createCase("holds", holds, holds ? "" : "the scenario failed")];
}

/** Reports whether a measure is within its limit. A measure without a limit always is. */
export function isWithinLimit({ value, limit }: Measure): boolean {
  return limit === undefined || value <= limit;
}

/** Formats a measure, such as `window with none ready: 12.5 s, at most 30 s`. */
export function formatMeasure(measure: Measure): string {
  const { name, value, limit } = measure;
  if (name === outageMeasure) return `${name}: ${formatSample(value)} (one run)`;
  const limitText =
    limit === undefined ? "" : `, at most ${formatAmount({ ...measure, value: limit })}`;
  return `${name}: ${formatAmount(measure)}${limitText}`;
}

/** Formats a measure's value, such as `12.5 s` or `3`. */
export function formatAmount({ value, unit }: Pick<Measure, "value" | "unit">): string {
  return unit === "ms" ? formatDuration(value) : String(value);
}

function withUniqueIds(cases: readonly RatedCase[]): readonly RatedCase[] {
  const seen = new Map<string, number>();
  return cases.map((item) => {
    const count = (seen.get(item.id) ?? 0) + 1;
    seen.set(item.id, count);
    return count === 1 ? item : { ...item, id: `${item.id}#${count}` };
  });
}
