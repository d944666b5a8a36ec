import { existsSync } from "node:fs";
import { quoteForShell } from "@leaderlab/options";
import { unknownKindMessage } from "../../formats/file-kinds.ts";
import { type CheckReport, isSkipped } from "../../model/check-report.ts";
import { visibleText } from "../../report/visible-text.ts";
import { basename, dirname, join } from "./host-path.ts";

/** The chart that a path belongs to. */
export interface ChartPart {
  /** `values` is any YAML file next to Chart.yaml. `chart` is the folder itself, or Chart.yaml. */
  readonly kind: "chart" | "template" | "values";
  /** The command that checks the chart, with these values if they are not its defaults. */
  readonly command: string;
}

/** Returns which part of a Helm chart a file or folder is, or undefined if it is none. */
export function findChartPart(path: string): ChartPart | undefined {
  const isChart = (folder: string) => existsSync(join(folder, "Chart.yaml"));
  const check = (folder: string) => `leaderlab check ${visibleText(quoteForShell(folder))}`;
  if (isChart(path)) return { kind: "chart", command: check(path) };
  for (let inner = path; dirname(inner) !== inner; inner = dirname(inner)) {
    if (basename(inner) === "templates" && isChart(dirname(inner)))
      return { kind: "template", command: check(dirname(inner)) };
  }
  const [folder, name] = [dirname(path), basename(path)];
  if (!/\.ya?ml$/.test(name) || !isChart(folder)) return undefined;
  if (name === "Chart.yaml") return { kind: "chart", command: check(folder) };
  const flag = name === "values.yaml" ? "" : ` --values ${visibleText(quoteForShell(path))}`;
  return { kind: "values", command: `${check(folder)}${flag}` };
}

/** Points the reports on values files that were passed without their chart to the command that checks it. */
export function referToCharts(
  reports: readonly CheckReport[],
  namedFiles: ReadonlySet<string>,
): readonly CheckReport[] {
  const hasNoResult = reports.every(isSkipped);
  return reports.map((report) => {
    const { target, evidence, problems, notices } = report;
    const part = namedFiles.has(target) ? findChartPart(target) : undefined;
    if (part?.kind !== "values") return report;
    const isValues = evidence?.kind === "helm-values";
    const isUnknown = problems.some((problem) => problem.includes(unknownKindMessage));
    const mayBeValues = isValues || evidence === undefined;
    const needsChart = isUnknown || (hasNoResult && mayBeValues);
    if (needsChart) {
      const { isUnrelated: _isUnrelated, ...rest } = report;
      const problem = `these values cannot be checked without their Helm chart: run ${part.command}`;
      return { ...rest, problems: [problem], isUnjudged: true };
    }
    const message = `the chart's templates, which can change the result: run ${part.command}`;
    return isValues ? { ...report, notices: [...notices, { message }] } : report;
  });
}
