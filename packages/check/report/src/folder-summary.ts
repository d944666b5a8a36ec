import { type CheckReport, type Finding, isSkipped, outcomeOf } from "@leaderlab/check-model";
import { pluralize } from "@leaderlab/text";
import { describePass, markPass, overallOutcome } from "./conclusion.ts";
import type { ReportContext } from "./report-format.ts";
import { listSilenced } from "./silenced.ts";
import type { Style } from "./style.ts";

export const isSkippedScript = (report: CheckReport) =>
  isSkipped(report) && report.isEmpty === true && report.evidence?.kind === "script";

export function summarizeFolder(
  reports: readonly CheckReport[],
  findings: readonly Finding[],
  context: ReportContext,
  style: Style,
): string {
  const checked = reports.filter((report) => !isSkipped(report));
  const sum = (measure: (report: CheckReport) => number) =>
    checked.reduce((total, report) => total + measure(report), 0);
  const formatCounts = (pairs: readonly (readonly [number, string])[]) =>
    pairs.flatMap(([number, noun]) => (number > 0 ? [pluralize(number, noun)] : []));
  const countFindings = (name: string) =>
    findings.filter(({ severity }) => severity === name).length;
  const inconclusiveCount = sum((report) => Number(outcomeOf(report) === "could-not-run"));
  const judgedCount = checked.length - inconclusiveCount;
  const skippedScripts = reports.filter(isSkippedScript).length;
  const skippedFiles = reports.length - checked.length - skippedScripts;
  const evidence = formatCounts([
    [sum(({ probes }) => probes.length), "probe"],
    [sum(({ scenarios }) => scenarios.length), "scenario"],
  ]);
  const charts = listCharts(checked, context);
  const targets = formatCounts([
    [charts.length, "chart"],
    [judgedCount - charts.length, "file"],
  ]).join(" and ");
  const outcome = overallOutcome(reports);
  const showsInconclusive =
    inconclusiveCount > 0 &&
    (judgedCount > 0 || checked.some(({ evidence }) => evidence !== undefined));
  const evidenceNote = evidence.length > 0 ? ` (${evidence.join(", ")})` : "";
  const details = [
    ...formatCounts([
      [countFindings("error"), "error"],
      [outcome === "holds" ? 0 : countFindings("warning"), "warning"],
      [outcome === "holds" ? 0 : listSilenced(reports).length, "silenced finding"],
    ]),
    ...(judgedCount > 0 ? [`${targets} checked${evidenceNote}`] : []),
    ...(showsInconclusive ? [`${inconclusiveCount} not judged`] : []),
  ];
  const skipped = [
    ...(skippedScripts > 0 ? [`${pluralize(skippedScripts, "script")} not checked`] : []),
    ...(skippedFiles > 0
      ? [
          `${pluralize(skippedFiles, judgedCount > 0 ? "other file" : "file")} with nothing to check`,
        ]
      : []),
  ];
  const verdict = {
    holds: describePass(reports, findings),
    broken: reports.some(({ isStrict }) => isStrict) ? "✗ Broken with --strict" : "✗ Broken",
    "could-not-run": "✗ Inconclusive",
  }[outcome];
  if (outcome !== "holds") {
    const all = [...details, ...skipped].join(", ");
    return style.bad(`${verdict}${all === "" ? "" : `: ${all}`}.`);
  }
  const line = markPass(verdict, details.join(", "), reports, style);
  return skipped.length === 0 ? line : `${skipped.join(", ")}.\n${line}`;
}

function listCharts(reports: readonly CheckReport[], { sourceOf }: ReportContext): string[] {
  return reports
    .filter((report) => report.evidence?.kind === "kubernetes")
    .filter((report) => outcomeOf(report) !== "could-not-run")
    .flatMap(({ target }) => {
      const paths = [`${target}/Chart.yaml`, ...(target === "." ? ["Chart.yaml"] : [])];
      return paths.find((path) => findSource(path, sourceOf)) ?? [];
    });
}

/** Ignores errors, because a caller's `sourceOf` may throw for a file that is not in any finding. */
function findSource(path: string, sourceOf: ReportContext["sourceOf"]): string | undefined {
  try {
    return sourceOf(path);
  } catch {
    return undefined;
  }
}
