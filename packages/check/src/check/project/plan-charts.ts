import { existsSync } from "node:fs";
import { deploysLnd } from "../../model/files/relevance.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { expandPath } from "./expand-path.ts";
import { basename, dirname, join, relative } from "./host-path.ts";
import { findRoot, isInside, refuseOutwardLinkBelow } from "./outward-links.ts";
import { type HelmOptions, type RenderJob, type RenderPlan, toLocalPath } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

/** Finds the Helm charts that deploy lnd. A named template or Chart.yaml stands for its whole chart. */
export function planCharts(
  sources: readonly SourceText[],
  { values = [], set = [] }: HelmOptions,
  checkedFolders: readonly string[],
): RenderPlan {
  const folders = new Set(sources.flatMap(findChartFolder));
  // A chart renders its subcharts itself.
  const charts = [...folders].filter(
    (folder) => basename(dirname(folder)) !== "charts" || !folders.has(dirname(dirname(folder))),
  );
  const jobs: RenderJob[] = [];
  const consumed: SourceText[] = [];
  for (const chart of charts) {
    const explicit = sources.filter(
      ({ file }) =>
        isInside(chart, file) &&
        /^(?:(?:Chart|values)[^/]*\.(?:ya?ml|json)$|(?:templates|charts|crds)[/\\])/.test(
          relative(chart, file),
        ),
    );
    consumed.push(...explicit);
    const isNamed = explicit.some(({ isInFolder }) => isInFolder !== true);
    const inputs = isNamed
      ? readFolder(chart)
      : sources.filter(({ file }) => isInside(chart, file));
    const isRelevant = explicit.some(
      ({ file, text }) =>
        deploysLnd(text) ||
        (basename(file) === "Chart.yaml" && /^\W*name:\s*["']?lnd["']?\s*$/m.test(text)),
    );
    if (!isRelevant && !isNamed) continue;
    consumed.push(...findLoadedFiles(chart, sources, explicit));
    const flags = [
      ...values.map((file) => `--values=${quoteCsv(toLocalPath(file))}`),
      ...set.map((pair) => `--set=${pair}`),
    ];
    jobs.push({
      target: chart,
      inputs,
      // helm loads every file of a chart, and a template can print any of them.
      refusal: refuseOutwardLinkBelow(chart, findRoot(chart, checkedFolders)),
      fallback: explicit.filter(({ file }) => relative(chart, file) === "values.yaml"),
      commands: [
        [
          "helm",
          "template",
          "lnd",
          toLocalPath(chart),
          ...flags,
          ...(mayDownloadSchema(chart) ? ["--skip-schema-validation"] : []),
        ],
      ],
    });
  }
  return { jobs, consumed };
}

/** Returns the files that a chart's templates load with `.Files`, and that are checked as part of its output. */
function findLoadedFiles(
  chart: string,
  sources: readonly SourceText[],
  templates: readonly SourceText[],
): readonly SourceText[] {
  // A glob or a printf pattern stands for every file that starts like it.
  const prefixes = templates.flatMap(({ text }) =>
    [...text.matchAll(/\.Files\.(?:Get|Glob|Lines)\w*[^"}]{0,40}"([^"*%{?]*)/g)].map(
      ([, prefix = ""]) => prefix,
    ),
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

/** Returns whether validating a chart's values could make helm download a schema. Subcharts may be archives, and are not inspected. */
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
