import {
  breaks,
  type CheckReport,
  type Finding,
  isFailure,
  isSkipped,
  type Notice,
  outcomeOf,
} from "@leaderlab/check-model";
import { pluralize } from "@leaderlab/text";
import {
  conclusionOf,
  describeScope,
  hasConcerns,
  overallOutcome,
  summarizePass,
} from "./conclusion.ts";
import { describeCoverage } from "./coverage.ts";
import { isSummarized, summaryLines } from "./finding-text.ts";
import { isSkippedScript, summarizeFolder } from "./folder-summary.ts";
import { listRemarks } from "./remarks.ts";
import type { ReportContext } from "./report-format.ts";
import { scenarioTables } from "./scenario-tables.ts";
import {
  clusterSection,
  conclusionLine,
  formatFirst,
  listOtherProblems,
  noticeLines,
  problemLine,
  renderEnding,
  renderSummary,
  silencingSection,
  toSection,
  truthTableLines,
  unrelatedSection,
} from "./sections.ts";
import { collectFindings, noteLines, renderMistakes } from "./short-findings.ts";
import { shortText } from "./short-text.ts";
import type { Style } from "./style.ts";
import { summarizeUnchecked } from "./unchecked.ts";
import { describeUnrunProxies } from "./unrun-proxies.ts";

/** This limit allows one problem for each link of a route. */
const maxProblems = 6;
const maxNotices = 5;

/**
 * Renders the sections of one report for all targets: the routes, each cause once with errors
 * first, what was not checked, and the verdict. A table appears only if no finding explains its
 * failure.
 */
export function renderShortReport(
  reports: readonly CheckReport[],
  context: ReportContext,
  style: Style,
): readonly string[] {
  const { isBrief: isFolder = false, isConcise = false } = context;
  const checked = reports.filter((report) => !isSkipped(report));
  const findings = collectFindings(checked);
  // After a failure, notes and hints would distract from its cause.
  const isFocused = isConcise && overallOutcome(reports) === "broken";
  const notes = findings.filter(({ severity }) => severity === "note");
  const shownNotes = isFocused ? [] : notes;
  const isPass = overallOutcome(reports) === "holds";
  const hint =
    isPass && isConcise
      ? [`${summarizeUnchecked(reports)} For the list and the full report, pass --verbose.`]
      : suggestVerbose(reports, isConcise ? notes : [], isFocused);
  const remarks = [
    ...(isConcise && !isFocused ? describeCoverage(checked) : []),
    ...summaryLines(shownNotes, style),
    ...toParagraph(listRemarks(checked, isConcise)),
    ...(isPass ? toParagraph((isConcise ? describeUnrunProxies : describeScope)(reports)) : []),
    ...hint.map(style.dim),
  ];
  const verdict = isFolder
    ? summarizeFolder(reports, findings, context, style)
    : summarizeTargets(reports, style);
  return [
    ...(isFolder ? [] : unrelatedSection(reports, style)),
    ...renderClusters(checked, isFocused, style),
    ...renderMistakes(
      checked.filter((report) => !isUnexplained(report)),
      context,
      style,
    ),
    ...checked.filter(isUnexplained).flatMap((report) => renderUnexplained(report, context, style)),
    ...toSection(
      noteLines(
        shownNotes.filter((note) => !isSummarized(note)),
        !isConcise,
        style,
      ),
    ),
    ...silencingSection(reports, style),
    ...(isConcise ? renderNotices(reports, isFocused, style) : []),
    ...checked.flatMap((report) => renderProblems(report, isFolder, checked.length > 1, style)),
    renderEnding(remarks, verdict, style),
  ];
}

const toParagraph = (sentences: readonly string[]) =>
  sentences.length === 0 ? [] : [sentences.join(" ")];

const formatTarget = ({ target }: CheckReport) => shortText(target, 200);

function renderClusters(
  reports: readonly CheckReport[],
  isFocused: boolean,
  style: Style,
): readonly string[] {
  const clusters = reports.filter(({ routes, survivals }) => routes ?? survivals);
  // Clusters in different overlays often have the same name, so show which file each one is from.
  return clusters.flatMap((report) =>
    toSection([
      ...(clusters.length > 1 ? [style.bold(formatTarget(report))] : []),
      ...clusterSection(report, style, !isFocused),
    ]),
  );
}

const isUnexplained = (report: CheckReport) =>
  outcomeOf(report) === "broken" && !report.findings.some((item) => isFailure(item, report));

/** Renders the failing rows of a report in which no finding accounts for them. */
function renderUnexplained(
  report: CheckReport,
  context: ReportContext,
  style: Style,
): readonly string[] {
  const { tables, scenarios } = report;
  return [
    ...renderMistakes([{ ...report, tables: [], scenarios: [] }], context, style),
    ...tables
      .map((table) => ({ ...table, rows: table.rows.filter(breaks) }))
      .filter(({ rows }) => rows.length > 0)
      .map((table) => truthTableLines(table, report, style, true).join("\n")),
    ...scenarioTables(
      scenarios,
      style,
      scenarios.filter(({ holds }) => !holds),
    ),
    ...(context.isBrief ? [style.wrap(formatTargetVerdict(report, style))] : []),
  ];
}

/** Lists what was not checked. After a failure, that is only what would prevent the next pass. */
function renderNotices(
  reports: readonly CheckReport[],
  isFocused: boolean,
  style: Style,
): readonly string[] {
  const notices = [...reports.flatMap(listNotices), ...describeSkippedScripts(reports)]
    .filter(({ isUnjudged }) => !isFocused || isUnjudged === true)
    .toSorted((a, b) => Number(b.rule !== undefined) - Number(a.rule !== undefined));
  const lines = [...new Set(noticeLines(notices, style))];
  const omitted = lines.length - maxNotices;
  return toSection([
    ...lines.slice(0, maxNotices),
    ...(omitted > 0 ? [style.dim(`… and ${pluralize(omitted, "more part")} not checked`)] : []),
  ]);
}

/** Returns a report's notices. For a skipped file, it keeps only those about possible probes. */
function listNotices(report: CheckReport): readonly Notice[] {
  const { notices, evidence, isUnrelated } = report;
  if (isUnrelated === true) return [];
  return isSkipped(report) && evidence !== undefined
    ? notices.filter(({ rule }) => rule !== undefined)
    : notices;
}

function describeSkippedScripts(reports: readonly CheckReport[]): readonly Notice[] {
  const scripts = reports.filter(isSkippedScript).map(formatTarget);
  const message = `${formatFirst(scripts, "script")}: if a script is a probe, pass it with --role`;
  return scripts.length === 0 ? [] : [{ message }];
}

function renderProblems(
  report: CheckReport,
  isFolder: boolean,
  hasOtherTargets: boolean,
  style: Style,
): readonly string[] {
  const problems = isFolder ? report.problems : listOtherProblems(report);
  const omitted = problems.length - maxProblems;
  const lines = problems.slice(0, maxProblems).map((problem) => {
    const hasLocation = problem.startsWith(report.target) || /^\S+:\d+:\d+: /.test(problem);
    const needsTarget = !hasLocation && (isFolder || hasOtherTargets);
    return problemLine(problem, style, needsTarget ? `${formatTarget(report)}: ` : "");
  });
  return toSection([...lines, ...(omitted > 0 ? [`… and ${omitted} more`] : [])]);
}

/** Says what `--verbose` adds, if anything. */
function suggestVerbose(
  reports: readonly CheckReport[],
  notes: readonly Finding[],
  areNotesHidden: boolean,
): readonly string[] {
  const hasDetails = reports.some(
    ({ tables, scenarios, notices }) => tables.length + scenarios.length + notices.length > 0,
  );
  if (!notes.some((note) => !isSummarized(note)))
    return hasDetails ? ["For the full report, pass --verbose."] : [];
  const hidden = areNotesHidden ? pluralize(notes.length, "note") : "advice";
  return [`For ${hidden} and the full report, pass --verbose.`];
}

/** Renders the verdict of each target that was passed by name, and their sum if there are several. */
function summarizeTargets(reports: readonly CheckReport[], style: Style): string {
  const related = reports.filter(({ isUnrelated }) => isUnrelated !== true);
  const checked = related.filter((report) => !isSkipped(report));
  const [only, ...others] = related;
  if (only !== undefined && others.length === 0) return conclusionLine(only, style);
  const verdicts = related.map((report) => formatTargetVerdict(report, style));
  return [...verdicts, "", renderSummary(checked, style)].join("\n");
}

function formatTargetVerdict(report: CheckReport, style: Style): string {
  const target = formatTarget(report);
  if (isSkipped(report)) return style.dim(`– ${target}: ${conclusionOf(report)}`);
  if (outcomeOf(report) !== "holds") return style.bad(`✗ ${target}: ${conclusionOf(report)}`);
  const line = `${target}: ${summarizePass(report)}`;
  return hasConcerns([report]) ? style.warn(`! ${line}`) : style.good(`✓ ${line}`);
}
