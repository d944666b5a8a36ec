import { existsSync } from "node:fs";
import { deploysLnd } from "@leaderlab/check-formats";
import type { SourceText } from "@leaderlab/check-model";
import { expandPath } from "./expand-path.ts";
import { basename, dirname, join, relative } from "./host-path.ts";
import { explainUnsafeLinkBelow, findRoot, isInside } from "./outward-links.ts";
import { type HelmOptions, type RenderJob, type RenderPlan, toLocalPath } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

/** Matches the paths, relative to a chart, that have a meaning to Helm. */
const chartFilePattern =
  /^(?:(?:Chart|values)[^/]*\.(?:ya?ml|json)$|(?:templates|charts|crds)[/\\])/;
/** Matches the line `name: lnd`. */
const lndNamePattern = /^\W*name:\s*["']?lnd["']?\s*$/m;
/** Captures a path up to its first wildcard: `conf/` in `.Files.Glob "conf/*"`. */
const filesCallPattern = /\.Files\.(?:Get|Glob|Lines)\w*[^"}]{0,40}"([^"*%{?]*)/g;

/** Finds the Helm charts that deploy lnd. Passing a template or Chart.yaml by name selects its whole chart. */
export function planCharts(
  sources: readonly SourceText[],
  { values = [], set = [] }: HelmOptions,
  checkedFolders: readonly string[],
): RenderPlan {
  const folders = new Set(sources.flatMap(findChartFolder));
  // Skip subcharts, because their parent renders them.
  const charts = [...folders].filter(
    (folder) => basename(dirname(folder)) !== "charts" || !folders.has(dirname(dirname(folder))),
  );
  const jobs: RenderJob[] = [];
  const handledFiles: SourceText[] = [];
  for (const chart of charts) {
    const inChart = sources.filter(({ file }) => isInside(chart, file));
    const chartFiles = inChart.filter(({ file }) => chartFilePattern.test(relative(chart, file)));
    handledFiles.push(...chartFiles);
    const isPassedByName = chartFiles.some(({ isInFolder }) => isInFolder !== true);
    const inputs = isPassedByName ? readFolder(chart) : inChart;
    const isLndChart = chartFiles.some(
      ({ file, text }) =>
        deploysLnd(text) || (basename(file) === "Chart.yaml" && lndNamePattern.test(text)),
    );
    if (!isLndChart && !isPassedByName) continue;
    handledFiles.push(...findLoadedFiles(chart, sources, chartFiles));
    const flags = [
      ...values.map((file) => `--values=${quoteCsv(toLocalPath(file))}`),
      ...set.map((pair) => `--set=${pair}`),
    ];
    if (mayDownloadSchema(chart)) flags.push("--skip-schema-validation");
    jobs.push({
      target: chart,
      inputs,
      // helm loads every file of a chart, and a template can print any of them.
      safetyError: explainUnsafeLinkBelow(chart, findRoot(chart, checkedFolders)),
      fallback: chartFiles.filter(({ file }) => relative(chart, file) === "values.yaml"),
      commands: [["helm", "template", "lnd", toLocalPath(chart), ...flags]],
    });
  }
  return { jobs, handledFiles };
}

function findLoadedFiles(
  chart: string,
  sources: readonly SourceText[],
  templates: readonly SourceText[],
): readonly SourceText[] {
  const prefixes = templates.flatMap(({ text }) =>
    [...text.matchAll(filesCallPattern)].map(([, prefix = ""]) => prefix),
  );
  return sources.filter(
    ({ file, isInFolder }) =>
      isInFolder === true &&
      isInside(chart, file) &&
      prefixes.some((prefix) => relative(chart, file).startsWith(prefix)),
  );
}

/** helm reads `--values` as a line of CSV. */
const quoteCsv = (text: string) => (/[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

function findChartFolder({ file, isInFolder }: SourceText): readonly string[] {
  if (basename(file) === "Chart.yaml") return [dirname(file)];
  const parent = /^(.*?)\/?\btemplates\//.exec(file)?.[1];
  return parent !== undefined && isInFolder !== true && existsSync(join(parent, "Chart.yaml"))
    ? [parent || "."]
    : [];
}

function readFolder(folder: string): readonly SourceText[] {
  return expandPath(folder).files.flatMap((file) => readLocalFile(file) ?? []);
}

/** Returns whether helm might download a schema to validate the values. Assumes so if there are subcharts. */
function mayDownloadSchema(chart: string): boolean {
  if (existsSync(join(chart, "charts"))) return true;
  const path = join(chart, "values.schema.json");
  if (!existsSync(path)) return false;
  let isRemote = false;
  try {
    JSON.parse(readLocalFile(path)?.text ?? "", (key, value: unknown) => {
      if (typeof value !== "string") return value;
      if (/^\$(?:ref|dynamicRef|recursiveRef)$/.test(key)) isRemote ||= !value.startsWith("#");
      // helm has the standard drafts built in.
      if (key === "$schema") isRemote ||= !/^https?:\/\/json-schema\.org\//.test(value);
      return value;
    });
    return isRemote;
  } catch {
    return true;
  }
}
