import { statSync } from "node:fs";
import {
  checkCommand,
  checkLoaded,
  checkUrl,
  commandFile,
  isRoleUnused,
  loadPaths,
} from "@leaderlab/check-core";
import type { CheckSettings } from "@leaderlab/check-lint";
import { type CheckReport, isSkipped } from "@leaderlab/check-model";
import {
  conclusionOf,
  exitCodes,
  formatReports,
  logLines,
  overallOutcome,
  shortConclusionOf,
} from "@leaderlab/check-report";
import { writeOutput } from "@leaderlab/files";
import { removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import { InputError } from "@leaderlab/options";
import { wrapText } from "@leaderlab/text";
import { lncliInProcess } from "../lncli/lncli-in-process.ts";
import { version } from "../process/version.ts";
import {
  type ExitStatus,
  exitBySignal,
  firstSignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import type { CheckOptions } from "./check-options.ts";
import { prepareProcess } from "./prepare-process.ts";
import { createProgress } from "./progress.ts";
import { readSource } from "./read-source.ts";
import { formatRunNotice } from "./run-notice.ts";

/**
 * Checks every target on the command line. On a signal, it stops running probes and removes
 * temporary files before it exits.
 */
export async function runChecks(options: CheckOptions, terminal: Terminal): Promise<ExitStatus> {
  prepareProcess();
  terminal.onExit(removeRunFolders);
  const abortController = new AbortController();
  let signal: ShutdownSignal | undefined;
  void firstSignal(terminal, { exitStatus: exitBySignal }).then((received) => {
    signal = received;
    abortController.abort(new Error(received));
  });
  try {
    return await checkAll(options, terminal, abortController.signal);
  } catch (error) {
    if (signal === undefined) throw error;
    return { signal };
  }
}

async function checkAll(
  options: CheckOptions,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<ExitStatus> {
  const isTable = options.format === "table";
  const usesRealShell =
    (options.shells !== undefined || options.runsAnything) && !options.isLintOnly;
  if (usesRealShell && options.files.length > 0 && !isTable) {
    terminal.err(
      "leaderlab check: commands in a checked file are run on this machine; check only files that you trust, " +
        "or use --lint-only.\n",
    );
  }
  const progress = createProgress(terminal);
  const settings = createSettings(options, terminal, {
    signal,
    onProgress: progress.show,
    onScenario: terminal.isStderrTty
      ? progress.show
      : (line) => terminal.err(`${logLines(line).join(" ")}\n`),
    onRun: (commands) => {
      if (!isTable) return;
      progress.clear();
      terminal.err(formatRunNotice(commands));
    },
  });
  const texts = new Map<string, string>();
  const reports: CheckReport[] = [];
  try {
    const loaded = await loadPaths(options.files, {
      ...settings,
      helm: options.helm,
      readSource: (file) => readSource(file, terminal, signal),
    });
    for (const { file, text } of loaded.sources.flatMap((source) => source.renderedFrom ?? source))
      texts.set(file, text);
    reports.push(...(await checkLoaded(loaded, settings)));
    for (const command of options.commands) {
      texts.set(commandFile, command);
      reports.push(await checkCommand(command, settings));
    }
    for (const url of options.urls) reports.push(await checkUrl(url, settings));
  } finally {
    progress.clear();
  }
  if (isRoleUnused(options.role, reports)) {
    throw new InputError(
      "--role applies to a command, a script or a URL with a path, and none was found. Remove --role: a deployment states the roles of its probes.",
    );
  }
  // All commands share one file name, so an excerpt could come from the wrong command.
  if (options.commands.length > 1) texts.delete(commandFile);

  return printReports(reports, options, {
    terminal,
    sourceOf: (file) => texts.get(file),
  });
}

type Callbacks = Pick<CheckSettings, "onProgress" | "onScenario" | "onRun"> & {
  readonly signal: AbortSignal;
};

function createSettings(
  options: CheckOptions,
  terminal: Terminal,
  callbacks: Callbacks,
): CheckSettings {
  const {
    contract,
    shells,
    role,
    kind,
    kubernetes,
    timeoutMs,
    seed,
    isLintOnly,
    runsAnything,
    hasNoScenarios,
  } = options;
  const { clock, random } = terminal;
  return {
    ...callbacks,
    clock,
    random,
    lncli: lncliInProcess({ clock, random }),
    contract,
    ...(shells !== undefined && { shells }),
    isLintOnly,
    runsAnything,
    hasNoScenarios,
    runningProxy: options.runningProxy,
    ports: options.ports,
    ignore: options.ignore,
    isStrict: options.isStrict,
    ...(options.asCluster !== undefined && { asCluster: options.asCluster }),
    ...(options.etcdLatencyMs !== undefined && { etcdLatencyMs: options.etcdLatencyMs }),
    ...(options.lndVersion !== undefined && { lndVersion: options.lndVersion }),
    ...(role !== undefined && { role }),
    ...(kind !== undefined && { kind }),
    ...(kubernetes !== undefined && { kubernetes }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...(seed !== undefined && { seed }),
  };
}

interface PrintContext {
  readonly terminal: Terminal;
  sourceOf(file: string): string | undefined;
}

async function printReports(
  reports: readonly CheckReport[],
  { format, output, files, isJson, isVerbose }: CheckOptions,
  { terminal, sourceOf }: PrintContext,
): Promise<ExitStatus> {
  const hasColor = terminal.hasColor && output === undefined;
  const hasFolder = files.some((path) => isFolder(path));
  const text = formatReports(reports, format, {
    version,
    hasColor,
    isBrief: hasFolder && !isVerbose,
    isConcise: !isVerbose,
    width: output === undefined ? terminal.columns : undefined,
    sourceOf,
  });
  const code = exitCodes[overallOutcome(reports)];
  if (output === undefined) {
    terminal.out(text);
    return { code };
  }
  try {
    await writeOutput(output, text, terminal.clock);
  } catch (error) {
    throw new InputError(`cannot write the report: ${(error as Error).message}`);
  }
  if (isJson) {
    terminal.out(formatReports(reports, "json", { version, sourceOf }));
    return { code };
  }
  const conclude = isVerbose ? conclusionOf : shortConclusionOf;
  for (const report of reports.filter((item) => !(hasFolder && isSkipped(item))))
    terminal.out(`${logLines(wrapText(conclude(report), terminal.columns)).join("\n")}\n`);
  if (reports.every(isSkipped)) terminal.out("Not judged: found nothing about lnd to check.\n");
  return { code };
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
