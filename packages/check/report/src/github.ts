import {
  type CheckReport,
  isFailure,
  isInContainer,
  isInWorkloadOf,
  type ScenarioVerdict,
} from "@leaderlab/check-model";
import { pluralize, visibleText } from "@leaderlab/text";
import { conclusionOf, shortConclusionOf } from "./conclusion.ts";
import { joinEffects, listEffects } from "./effects.ts";
import { listRatedCases, listRunCases, type RatedCase } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";

/**
 * Formats reports as GitHub Actions annotations, one for each mistake, followed by one log line per
 * conclusion. The conclusion counts the wrong states and the failed scenarios.
 */
export const formatGithub: ReportFormat = (reports, { isConcise }) => {
  const conclude = isConcise ? shortConclusionOf : conclusionOf;
  const lines = reports.flatMap((report) => [
    ...[...listMistakes(report), ...listUnexplained(report, reports)].flatMap((item) =>
      formatAnnotation(report, item),
    ),
    `leaderlab: ${visibleText(report.target)}: ${conclude(report)}`,
  ]);
  // Overlays that share a file repeat its findings.
  const isRepeated = (line: string, index: number) =>
    /^::\w+ file=/.test(line) && lines.indexOf(line) < index;
  return lines.flatMap((line, index) => (isRepeated(line, index) ? [] : `${line}\n`)).join("");
};

/** Returns the cases that are not about runs. Each finding also says what it caused in the runs. */
function listMistakes(report: CheckReport): readonly RatedCase[] {
  const effects = listEffects(report);
  // The conclusion names the proxies that were only read, which are no mistake.
  return listRatedCases({ ...report, tables: [], scenarios: [], unrunProxies: [] }).map((item) => {
    const caused = effects.filter(({ cause }) => cause !== undefined && cause === item.finding);
    if (caused.length === 0) return item;
    return { ...item, detail: [...item.detail, `Effect: ${joinEffects(caused)}`] };
  });
}

/** Returns the first failure of each probe, proxy or cluster that no finding accounts for. */
function listUnexplained(report: CheckReport, all: readonly CheckReport[]): readonly RatedCase[] {
  const listFailures = (item: CheckReport) =>
    item.findings.filter((finding) => isFailure(finding, item));
  const subjects = listFailures(report).map(({ subject }) => subject);
  // A scenario may fail because of a finding in another file, such as a disruption budget.
  const rules = new Set(all.flatMap(listFailures).map(({ rule }) => rule));
  const isExplained = ({ subject, demands }: ScenarioVerdict) =>
    demands.some(({ rule }) => rule !== undefined && rules.has(rule)) ||
    subjects.some((other) => isInWorkloadOf(other, subject));
  const tables = report.tables.filter(
    ({ probe }) => !subjects.some((subject) => isInContainer(probe, subject)),
  );
  const scenarios = report.scenarios.filter((scenario) => !isExplained(scenario));
  const groups = [
    ...tables.map((table) => ({ tables: [table], scenarios: [] })),
    ...[...Map.groupBy(scenarios, ({ subject }) => subject).values()].map((group) => ({
      tables: [],
      scenarios: group,
    })),
  ];
  return groups.flatMap((runs) => {
    const [first, ...others] = listRunCases({ ...report, ...runs }).filter(
      ({ outcome }) => outcome === "failed",
    );
    if (first === undefined) return [];
    const more = others.length === 0 ? "" : ` (and ${pluralize(others.length, "more failure")})`;
    return { ...first, message: first.message + more };
  });
}

function formatAnnotation(report: CheckReport, item: RatedCase): readonly string[] {
  const level = getLevel(item);
  // Silenced findings get no annotation. The conclusion only counts them.
  if (level === undefined || item.isSilenced === true) return [];
  const { name, message, detail, position, rule } = item;
  const location =
    position === undefined || position.file === "-"
      ? {}
      : {
          file: position.file,
          line: String(position.line),
          endLine: String(position.endLine),
          // GitHub rejects columns in a range that spans several lines.
          ...(position.line === position.endLine && {
            col: String(position.column),
            endColumn: String(position.endColumn),
          }),
        };
  const properties = { ...location, title: rule ?? `${report.target}: ${name}` };
  const list = Object.entries(properties).map(([key, value]) => `${key}=${escapeProperty(value)}`);
  const messageLines = [message, ...(rule === undefined ? [] : detail)].filter(
    (line) => line !== "",
  );
  return [`::${level} ${list.join(",")}::${messageLines.map(escapeData).join("%0A")}`];
}

function getLevel({ outcome, severity }: RatedCase): "error" | "warning" | "notice" | undefined {
  if (outcome === "failed" || outcome === "errored") return "error";
  if (outcome === "skipped") return "notice";
  if (severity === "warning") return "warning";
  return severity === "note" ? "notice" : undefined;
}

function escapeData(text: string): string {
  return visibleText(text).replaceAll("%", "%25");
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
