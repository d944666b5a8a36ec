import type { CheckSettings } from "@leaderlab/check-lint";
import { Redactor, type SourceText } from "@leaderlab/check-model";
import { program, quoteForShell, visibleText } from "@leaderlab/text";
import { resolve } from "./host-path.ts";
import { planCharts } from "./plan-charts.ts";
import { planComposeProjects } from "./plan-compose.ts";
import { planKustomizations } from "./plan-kustomizations.ts";
import type { HelmOptions, RenderJob } from "./render-job.ts";
import { type Argv, findTool, runTool } from "./run-tool.ts";

export interface RenderOptions
  extends Pick<CheckSettings, "isLintOnly" | "signal" | "onRun" | "kind"> {
  readonly helm?: HelmOptions | undefined;
}

/** A path that could not be loaded, and what to do about it. */
export interface LoadFailure {
  readonly target: string;
  readonly message: string;
}

export interface LoadedSources {
  readonly sources: readonly SourceText[];
  /** The files that belong to a chart or another project, and are not checked by themselves. */
  readonly skipped: readonly string[];
  readonly failures: readonly LoadFailure[];
  /** The folders among the paths. Symbolic links may lead anywhere within them. */
  readonly folders?: readonly string[];
  readonly helm?: HelmOptions | undefined;
}

/** Replaces the files of charts, kustomizations and compose projects with the output of their own tools. */
export async function renderSources(
  files: readonly SourceText[],
  options: RenderOptions,
  folders: readonly string[],
): Promise<LoadedSources> {
  const { helm = {}, kind } = options;
  if (kind !== undefined) return { sources: files, skipped: [], failures: [] };
  let remaining = files;
  const jobs: RenderJob[] = [];
  const valuesFiles = new Set(helm.values?.map((file) => resolve(file)));
  for (const plan of [
    (items: typeof files) => planCharts(items, helm, folders),
    planKustomizations,
    planComposeProjects,
  ]) {
    const result = plan(remaining, folders);
    const handled = new Set(result.handledFiles);
    jobs.push(...result.jobs);
    remaining = remaining.filter(
      (source) => !handled.has(source) && !valuesFiles.has(resolve(source.file)),
    );
  }
  const sources = new Set(remaining);
  const failures: LoadFailure[] = [];
  const hasHelmValues = Boolean(helm.values?.length || helm.set?.length);
  const hasChart = jobs.some(({ commands }) => commands[0][0] === "helm");
  if (hasHelmValues && !hasChart) {
    failures.push({
      target: "--values and --set",
      message: "there is no Helm chart for lnd to apply them to: pass the chart's folder",
    });
  }
  for (const job of jobs) {
    const result = await render(job, options);
    if ("text" in result) {
      sources.add({
        file: job.target,
        text: job.adapt?.(result.text) ?? result.text,
        renderedFrom: job.inputs,
        isInFolder: job.fallback[0]?.isInFolder ?? true,
      });
      continue;
    }
    for (const source of job.fallback) sources.add(source);
    if (result.mustReport || job.isFallbackExplained !== true)
      failures.push({ target: job.target, message: result.error });
  }
  const used = new Set([
    ...[...sources].map(({ file }) => file),
    ...jobs.flatMap(({ inputs }) => inputs.map(({ file }) => file)),
  ]);
  return {
    sources: [...sources],
    skipped: files.map(({ file }) => file).filter((file) => !used.has(file)),
    failures,
  };
}

/** Runs a job's tool. `mustReport` is false if the error is only that the tool is missing or disabled. */
async function render(
  { commands, remoteReason, safetyError, inputs, env }: RenderJob,
  { isLintOnly, signal, onRun }: RenderOptions,
) {
  if (safetyError !== undefined) return { error: safetyError, mustReport: true };
  const redactor = new Redactor();
  const describe = (argv: Argv) => visibleText(redactor.redact(argv.map(quoteForShell).join(" ")));
  const manualAdvice = `run ${describe(commands[0])} | ${program} check -`;
  if (remoteReason !== undefined)
    return { error: `${remoteReason}: ${manualAdvice}`, mustReport: true };
  const tool = commands[0].slice(0, commands[0][0] === "docker" ? 2 : 1).join(" ");
  if (isLintOnly === true)
    return {
      error: `it needs ${tool}, and --lint-only runs nothing: leave that flag out, or ${manualAdvice}`,
      mustReport: false,
    };
  for (const argv of commands) {
    const path = findTool(argv[0]);
    if (path === undefined) continue;
    // Docker may be installed without its compose plugin.
    if (argv[0] === "docker" && "error" in (await runTool([path, "compose", "version"], signal)))
      continue;
    onRun?.([describe(argv)]);
    const result = await runTool([path, ...argv.slice(1)], signal, env);
    if ("text" in result) return result;
    for (const input of inputs) redactor.learn(input);
    return {
      error: `${describe(argv)} failed: ${redactor.redact(result.error)}`,
      mustReport: true,
    };
  }
  return {
    error: `it needs ${tool}, which is not installed: install it, or ${manualAdvice}`,
    mustReport: false,
  };
}
