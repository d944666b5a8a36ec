import {
  type CheckSettings,
  getContract,
  readSettings,
  Silencer,
  validateSource,
} from "@leaderlab/check-lint";
import { type CheckReport, isSkipped, readFence, type SourceText } from "@leaderlab/check-model";
import { checkOptions, is, type WithDurations } from "@leaderlab/options";
import { checkText } from "../check-file.ts";
import { checkTogether } from "../check-files.ts";
import { runEmbeddedProxies } from "../run-embedded-proxies.ts";
import { emptyResult } from "../run-results.ts";
import { referToCharts } from "./chart-files.ts";
import { loadPaths } from "./load-paths.ts";
import type { HelmOptions } from "./render-job.ts";
import type { LoadedSources } from "./render-sources.ts";
import { createSiblingLister, createSiblingReader } from "./sibling-reader.ts";
import { isEnvFile, isFenceSql, NamedEnvFiles } from "./support-files.ts";
import { traceValues } from "./trace-values.ts";

/** Options for `checkPaths`. The clock and the random source default to the real ones. */
export interface CheckPathsOptions extends Partial<CheckSettings> {
  /** Values for the Helm charts among the paths. */
  readonly helm?: HelmOptions;
}

export const helmTable = {
  values: is.list(is.string, '["values.yaml"]'),
  set: is.list(is.string, '["replicas=3"]'),
};

/**
 * Checks files and folders as `leaderlab check` does, and returns a report for each file. Charts,
 * kustomizations and compose projects are loaded by their own tools, unless `isLintOnly` is set.
 *
 * @example
 * const reports = await checkPaths(["charts/lnd"], { helm: { set: ["replicas=3"] } });
 */
export async function checkPaths(
  paths: readonly string[],
  options: WithDurations<CheckPathsOptions> = {},
): Promise<readonly CheckReport[]> {
  is.list(is.string, '["deploy"]')(paths, "checkPaths: the paths");
  is.object(options, "checkPaths: options");
  const { helm, ...otherOptions } = options;
  if (helm !== undefined)
    checkOptions<Pick<CheckPathsOptions, "helm">>("checkPaths", { helm }, { helm: helmTable });
  const settings = readSettings("checkPaths", otherOptions);
  return checkLoaded(await loadPaths(paths, { ...settings, helm }), settings);
}

/** Checks the sources that `loadPaths` returned. */
export async function checkLoaded(
  { sources, skipped, failures, folders, helm = {} }: LoadedSources,
  settings: CheckSettings,
): Promise<readonly CheckReport[]> {
  const empty = { contract: getContract(settings), ...emptyResult };
  const silencer = new Silencer(sources, settings);
  const fileByRefusal = new Map<string, string>();
  const getSiblingPolicy = (file: string) => ({
    folders,
    onRefused: (message: string) => void fileByRefusal.set(message, file),
  });
  const namedEnvFiles = settings.kind === undefined ? sources.filter(isEnvFile) : [];
  const envFiles = new NamedEnvFiles(namedEnvFiles);
  const createReader = (file: string) =>
    envFiles.extend(createSiblingReader(file, getSiblingPolicy(file)));
  const reports = await checkTogether(
    sources.filter((source) => !namedEnvFiles.includes(source)),
    settings,
    (file) => silencer.track(file, createReader(file)),
    (file) => createSiblingLister(file, getSiblingPolicy(file)),
  );
  for (const { message } of failures) fileByRefusal.delete(message);
  const traced = silencer.apply(reports).map((report) => {
    const inputs = sources.find(({ file }) => file === report.target)?.renderedFrom;
    return inputs === undefined ? report : traceValues(report, inputs, helm);
  });
  const { finished, siblingFailures } = addRefusals(traced, fileByRefusal);
  const sql = sources.filter(isFenceSql);
  const results = finished.filter(({ target }) => !sql.some(({ file }) => file === target));
  // A deployment that could not be loaded may well use them.
  const unused =
    failures.length > 0 ? [] : [...envFiles.listUnused(), ...(results.every(isSkipped) ? sql : [])];
  const named = sources.filter(({ isInFolder, renderedFrom }) => !isInFolder && !renderedFrom);
  return [
    ...[...failures, ...siblingFailures].map(({ target, message }) => ({
      ...empty,
      target,
      problems: [message],
    })),
    ...skipped.map((target) => ({ ...empty, target, isUnrelated: true })),
    ...unused.map(({ file }) => ({
      ...empty,
      target: file,
      isEmpty: true,
      notices: [{ message: `${file}, because no checked deployment uses it` }],
    })),
    ...referToCharts(results, new Set(named.map(({ file }) => file))),
  ];
}

/** Adds each refusal to the report of the referring file. Refusals without a report are returned as failures. */
function addRefusals(reports: readonly CheckReport[], fileByRefusal: ReadonlyMap<string, string>) {
  const refusals = [...fileByRefusal].map(([message, target]) => ({ target, message }));
  const judged = new Set(
    reports.filter((report) => !isSkipped(report)).map(({ target }) => target),
  );
  return {
    finished: reports.map((report) => {
      const own = refusals.filter(({ target }) => target === report.target && judged.has(target));
      return { ...report, problems: [...own.map(({ message }) => message), ...report.problems] };
    }),
    siblingFailures: refusals.filter(({ target }) => !judged.has(target)),
  };
}

/**
 * Checks a file: parses it, runs its probes against simulated nodes, and applies the rules. Commands run on this machine
 * only if `shells` or `runsAnything` is set. A file that cannot be read or parsed becomes a problem in the report.
 * Passwords and the data of Secrets are redacted. The call fails if an argument is invalid, the signal aborts, or the
 * path has several files to check.
 *
 * Given a path, it also reads the files that this one refers to, and loads a chart, a kustomization or a compose
 * project with its own tool. For a folder of several files, use `checkPaths`.
 *
 * @example
 * const report = await checkFile("deploy/lnd.yaml");
 * if (outcomeOf(report) !== "holds") console.log(formatReports([report], "table"));
 */
export function checkFile(path: string, settings?: CheckPathsOptions): Promise<CheckReport>;
export function checkFile(source: SourceText, settings: CheckSettings): Promise<CheckReport>;
export function checkFile(
  source: string | SourceText,
  settings: WithDurations<CheckPathsOptions> = {},
): Promise<CheckReport> {
  if (typeof source !== "string") {
    validateSource(source, "checkFile: a first argument that is not a path");
    const validated = readSettings("checkFile", settings);
    const silencer = new Silencer([source], validated);
    const readFile = silencer.track(source.file, validated.readFile);
    const fileSettings = { ...validated, readFile, fence: readFence([source]) };
    return checkText(source, fileSettings)
      .then((report) => runEmbeddedProxies(source, report, report.findings, fileSettings))
      .then((report) => silencer.applyToOne(report));
  }
  return checkPaths([source], settings).then((reports) => {
    const [report = reports[0], ...others] = reports.filter((item) => !isSkipped(item));
    if (report !== undefined && (others.length === 0 || report.problems.length > 0)) return report;
    throw new TypeError(`${source} has ${others.length + 1} files to check: use checkPaths`);
  });
}
