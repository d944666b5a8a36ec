import {
  type CheckReport,
  type CheckSettings,
  checkCommand,
  checkFiles,
  checkUrl,
  commandFile,
  conclusionOf,
  exitCodes,
  formatReports,
  isBlank,
  isSkipped,
  logLines,
  overallOutcome,
  type SourceText,
  withDuplicateIds,
} from "@leaderlab/check/check";
import { SourceError } from "@leaderlab/check/lint";
import { removeRunFolders } from "@leaderlab/cluster/run-folder";
import { writeOutput } from "@leaderlab/files";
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
import { expandPath, type FoundFiles } from "./expand-path.ts";
import { prepareProcess } from "./prepare-process.ts";
import { createProgress } from "./progress.ts";
import { describeEmptyInput, readSource } from "./read-source.ts";
import { formatRunNotice } from "./run-notice.ts";
import { createSiblingReader } from "./sibling-reader.ts";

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
    onRun: (commands) => {
      if (!isTable) return;
      progress.clear();
      terminal.err(formatRunNotice(commands));
    },
  });
  const texts = new Map<string, string>();
  const reports: CheckReport[] = [];
  try {
    const { sources: files, unchecked } = await readAll(options.files, settings, terminal);
    for (const { file, text } of files) texts.set(file, text);
    reports.push(...unchecked, ...(await checkFiles(files, settings, createSiblingReader)));
    for (const command of options.commands) {
      texts.set(commandFile, command);
      reports.push(await checkCommand(command, settings));
    }
    for (const url of options.urls) reports.push(await checkUrl(url, settings));
  } finally {
    progress.clear();
  }
  // All commands share one file name, so an excerpt could come from the wrong command.
  if (options.commands.length > 1) texts.delete(commandFile);
  const sources = [...texts].map(([file, text]) => ({ file, text }));
  return printReports(withDuplicateIds(reports, sources), options, {
    terminal,
    sourceOf: (file) => texts.get(file),
  });
}

type Callbacks = Pick<CheckSettings, "onProgress" | "onRun"> & { readonly signal: AbortSignal };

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
    ...(role !== undefined && { role }),
    ...(kind !== undefined && { kind }),
    ...(kubernetes !== undefined && { kubernetes }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...(seed !== undefined && { seed }),
  };
}

interface ReadResult {
  readonly sources: readonly SourceText[];
  /** Reports for the paths that could not be read or are empty. */
  readonly unchecked: readonly CheckReport[];
}

/** Reads the given files, and the files in the given folders. */
async function readAll(
  paths: readonly string[],
  { signal, contract = "serving" }: CheckSettings,
  terminal: Terminal,
): Promise<ReadResult> {
  const sources = new Map<string, SourceText>();
  const unchecked: CheckReport[] = [];
  const emptyReport = (target: string): CheckReport => {
    const emptyResults = { probes: [], findings: [], notices: [], tables: [], scenarios: [] };
    return { target, contract, ...emptyResults, problems: [] };
  };
  const fail = (target: string, error: unknown) => {
    signal?.throwIfAborted();
    unchecked.push({ ...emptyReport(target), problems: [(error as Error).message] });
  };
  for (const path of paths) {
    let expansion: FoundFiles;
    try {
      expansion = expandPath(path);
    } catch (error) {
      fail(path, error);
      continue;
    }
    for (const file of expansion.files) {
      try {
        const source = await readSource(file, terminal, signal);
        // An empty file in a folder is harmless. An empty file that was named explicitly is usually
        // the output of a failed command.
        if (!isBlank(source.text)) sources.set(file, source);
        else if (expansion.isFolder) unchecked.push({ ...emptyReport(file), isUnrelated: true });
        else fail(file, new Error(describeEmptyInput(file)));
      } catch (error) {
        // A folder may also contain binaries and images.
        if (!(expansion.isFolder && error instanceof SourceError)) fail(file, error);
      }
    }
    if (expansion.files.length === 0)
      fail(path, new Error(`${path} has no file that can be checked`));
  }
  return { sources: [...sources.values()], unchecked };
}

interface PrintContext {
  readonly terminal: Terminal;
  sourceOf(file: string): string | undefined;
}

async function printReports(
  reports: readonly CheckReport[],
  { format, output }: CheckOptions,
  { terminal, sourceOf }: PrintContext,
): Promise<ExitStatus> {
  const hasColor = terminal.hasColor && output === undefined;
  const text = formatReports(reports, format, { version, hasColor, sourceOf });
  const code = exitCodes[overallOutcome(reports)];
  if (output === undefined) {
    terminal.out(text);
    return { code };
  }
  try {
    await writeOutput(output, text, terminal.clock);
  } catch (error) {
    terminal.err(`leaderlab check: cannot write the report: ${(error as Error).message}\n`);
    return { code: 2 };
  }
  for (const report of reports) terminal.out(`${logLines(conclusionOf(report)).join(" ")}\n`);
  if (reports.every(isSkipped)) terminal.out("Not judged: found nothing about lnd to check.\n");
  return { code };
}
