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
  bySignal,
  type Ending,
  type EndSignal,
  firstSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import type { CheckOptions } from "./check-options.ts";
import { filesBeside } from "./files-beside.ts";
import { type FoundFiles, filesIn } from "./files-in.ts";
import { prepareProcess } from "./prepare-process.ts";
import { probePlanLines } from "./probe-plan-lines.ts";
import { createProgress } from "./progress.ts";
import { describeEmptyInput, readSource } from "./read-source.ts";

/** Checks everything that the command line names. On a signal it first stops what it runs and removes its files. */
export async function runChecks(options: CheckOptions, terminal: Terminal): Promise<Ending> {
  prepareProcess();
  terminal.onExit(removeRunFolders);
  const stopping = new AbortController();
  let signal: EndSignal | undefined;
  void firstSignal(terminal, { ending: bySignal }).then((received) => {
    signal = received;
    stopping.abort(new Error(received));
  });
  try {
    return await checkAll(options, terminal, stopping.signal);
  } catch (error) {
    if (signal === undefined) throw error;
    return { signal };
  }
}

async function checkAll(
  options: CheckOptions,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<Ending> {
  const isForPeople = options.format === "table";
  const runsHere = (options.shells !== undefined || options.runsAnything) && !options.isLintOnly;
  if (runsHere && options.files.length > 0 && !isForPeople) {
    terminal.err(
      "leaderlab check: commands in a checked file are run on this machine; check only files that you trust, " +
        "or use --lint-only.\n",
    );
  }
  const progress = createProgress(terminal);
  const settings = settingsOf(options, terminal, {
    signal,
    onProgress: progress.show,
    onRun: (what) => {
      if (!isForPeople) return;
      progress.clear();
      terminal.err(probePlanLines(what));
    },
  });
  const texts = new Map<string, string>();
  const reports: CheckReport[] = [];
  try {
    const { sources: files, failed } = await readAll(options.files, settings, terminal);
    for (const { file, text } of files) texts.set(file, text);
    reports.push(...failed, ...(await checkFiles(files, settings, filesBeside)));
    for (const command of options.commands) {
      texts.set(commandFile, command);
      reports.push(await checkCommand(command, settings));
    }
    for (const url of options.urls) reports.push(await checkUrl(url, settings));
  } finally {
    progress.clear();
  }
  // Several commands are all in a file of the same name, so none is shown.
  if (options.commands.length > 1) texts.delete(commandFile);
  const sources = [...texts].map(([file, text]) => ({ file, text }));
  return printReports(withDuplicateIds(reports, sources), options, {
    terminal,
    sourceOf: (file) => texts.get(file),
  });
}

type Doing = Pick<CheckSettings, "onProgress" | "onRun"> & { readonly signal: AbortSignal };

function settingsOf(options: CheckOptions, terminal: Terminal, doing: Doing): CheckSettings {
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
    ...doing,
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

interface ReadFiles {
  readonly sources: readonly SourceText[];
  /** A report for each path that could not be read. */
  readonly failed: readonly CheckReport[];
}

/** Reads files, and those in folders. */
async function readAll(
  paths: readonly string[],
  { signal, contract = "serving" }: CheckSettings,
  terminal: Terminal,
): Promise<ReadFiles> {
  const sources = new Map<string, SourceText>();
  const failed: CheckReport[] = [];
  const emptyReport = (target: string): CheckReport => {
    const nothing = { probes: [], findings: [], notices: [], tables: [], scenarios: [] };
    return { target, contract, ...nothing, problems: [] };
  };
  const fail = (target: string, error: unknown) => {
    signal?.throwIfAborted();
    failed.push({ ...emptyReport(target), problems: [(error as Error).message] });
  };
  for (const path of paths) {
    let found: FoundFiles;
    try {
      found = filesIn(path);
    } catch (error) {
      fail(path, error);
      continue;
    }
    for (const file of found.files) {
      try {
        const source = await readSource(file, terminal, signal);
        // An empty file in a folder is harmless. One that was named is usually the output of a command that failed.
        if (!isBlank(source.text)) sources.set(file, source);
        else if (found.isFolder) failed.push({ ...emptyReport(file), isUnrelated: true });
        else fail(file, new Error(describeEmptyInput(file)));
      } catch (error) {
        // A folder may have programs and pictures in it.
        if (!(found.isFolder && error instanceof SourceError)) fail(file, error);
      }
    }
    if (found.files.length === 0) fail(path, new Error(`${path} has no file that can be checked`));
  }
  return { sources: [...sources.values()], failed };
}

interface Reporting {
  readonly terminal: Terminal;
  sourceOf(file: string): string | undefined;
}

async function printReports(
  reports: readonly CheckReport[],
  { format, output }: CheckOptions,
  { terminal, sourceOf }: Reporting,
): Promise<Ending> {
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
