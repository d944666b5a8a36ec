import { existsSync } from "node:fs";
import { unknownKindMessage } from "@leaderlab/check-formats";
import { type CheckReport, isSkipped } from "@leaderlab/check-model";
import { program, quoteForShell, visibleText } from "@leaderlab/text";
import { basename, dirname, join } from "./host-path.ts";

/** The role of a file or folder in a Helm chart. */
export interface ChartPart {
  /** `values` is any YAML file next to Chart.yaml. `chart` is the folder itself, or Chart.yaml. */
  readonly kind: "chart" | "template" | "values";
  /** The `leaderlab check` command for the chart. Includes `--values` for a non-default values file. */
  readonly command: string;
}

/** Returns which part of a Helm chart a file or folder is, or undefined if it is none. */
export function findChartPart(path: string): ChartPart | undefined {
  const isChart = (folder: string) => existsSync(join(folder, "Chart.yaml"));
  const formatCommand = (folder: string) =>
    `${program} check ${visibleText(quoteForShell(folder))}`;
  if (isChart(path)) return { kind: "chart", command: formatCommand(path) };
  for (let current = path; dirname(current) !== current; current = dirname(current)) {
    if (basename(current) === "templates" && isChart(dirname(current)))
      return { kind: "template", command: formatCommand(dirname(current)) };
  }
  const [folder, name] = [dirname(path), basename(path)];
  if (!/\.ya?ml$/.test(name) || !isChart(folder)) return undefined;
  if (name === "Chart.yaml") return { kind: "chart", command: formatCommand(folder) };
  const flag = name === "values.yaml" ? "" : ` --values ${visibleText(quoteForShell(path))}`;
  return { kind: "values", command: `${formatCommand(folder)}${flag}` };
}

/** Tells users who passed a values file without its chart how to check the whole chart. */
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
