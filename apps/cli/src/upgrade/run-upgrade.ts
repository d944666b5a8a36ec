import { rm } from "node:fs/promises";
import { isSetByLab, type LaunchedLab, launchLabWith } from "@leaderlab/lab-core";
import { isUnsupported, spellFlag } from "@leaderlab/lab-core/messages";
import { labDefaults } from "@leaderlab/lab-core/options";
import { readUsage, usageVariable } from "@leaderlab/lnd-lightning/usage-files";
import { realVariable, versionVariable } from "@leaderlab/lnd-node/release";
import { createRunFolder, removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import { InputError } from "@leaderlab/options";
import { killAllGroups, ProcessGroup, SpawnError } from "@leaderlab/processes";
import { wrapText } from "@leaderlab/text";
import { toCommandError } from "../command-line/usage-error.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import {
  type ExitStatus,
  exitBySignal,
  firstSignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { defaultVariables, fillPlaceholders } from "./node-placeholders.ts";
import { listOtherChanges, withMethodChanges } from "./table-changes.ts";
import type { UpgradeOptions } from "./upgrade-options.ts";
import { compareRuns, renderUpgrade, type VersionRun } from "./upgrade-report.ts";
import { identifyTargets, type UpgradeTarget } from "./upgrade-target.ts";

const statuses = { works: "pass", breaks: "fail", inconclusive: "inconclusive" } as const;

interface UpgradeContext {
  readonly options: UpgradeOptions;
  readonly terminal: Terminal;
  readonly interrupted: Promise<ShutdownSignal>;
}

/** Runs the program on both versions and prints the report. */
export async function testUpgrade(
  options: UpgradeOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  for (const flag of options.lndFlags.filter(isSetByLab)) {
    const [name] = flag.split("=");
    terminal.err(`leaderlab upgrade: ignoring ${name}, because the lab sets it for each node\n`);
  }
  terminal.onExit(killAllGroups);
  terminal.onExit(removeRunFolders);
  let signal: ShutdownSignal | undefined;
  const interrupted = firstSignal(terminal, { exitStatus: exitBySignal });
  void interrupted.then((received) => {
    signal = received;
  });
  const context = { options, terminal, interrupted };
  const { from, to } = await identifyTargets(options, terminal);
  // A start that was interrupted by a signal is not an error.
  const run = (target: UpgradeTarget) =>
    runOnVersion(target, context).catch((error) => {
      if (signal === undefined) throw error;
      return { version: target.version, failure: signal, nodes: [] } as VersionRun;
    });
  const oldRun = await run(from);
  if (signal !== undefined) return { signal };
  if (oldRun.startError !== undefined)
    throw new InputError(`cannot start ${from.program}: ${oldRun.startError}`);
  const newRun = await run(to);
  if (signal !== undefined) return { signal };
  const path = { from: from.release, to: to.release };
  const annotate = (run: VersionRun) => ({
    ...run,
    nodes: run.nodes.map((usage) => withMethodChanges(usage, path)),
  });
  const report = {
    ...compareRuns(annotate(oldRun), annotate(newRun)),
    otherChanges: listOtherChanges(path),
  };
  const status = statuses[report.verdict];
  terminal.out(
    options.isJson
      ? formatJsonReport(report, status)
      : wrapText(renderUpgrade(report), terminal.columns),
  );
  return { code: verdictCodes[status] };
}

/** Starts the lab of one run. Resolves with lnd's error instead if it rejects the user's flags. */
async function startRunLab(
  { version, folder, program }: UpgradeTarget,
  { options, terminal, interrupted }: UpgradeContext,
): Promise<LaunchedLab | string> {
  const { clock, random } = terminal;
  const defaults = { ...labDefaults.test, alias: "lnd" };
  // The report explains the calls that fail, so the lab's own hints would only repeat it.
  const labContext = { defaults, clock, random, spell: spellFlag, warn() {}, isUnattended: true };
  const lndFlags = options.lndFlags.filter((flag) => !isSetByLab(flag));
  const lnd =
    folder === undefined ? { real: false as const, lndVersion: version } : { real: folder };
  if (folder !== undefined) terminal.err(`Starting ${program} …\n`);
  return launchLabWith({ ...lnd, lndFlags }, { ...labContext, interrupted }).catch((error) => {
    if (isUnsupported(error)) throw toCommandError(error);
    const { message } = toCommandError(error) as Error;
    const reason = findFlagError(message, lndFlags);
    if (reason !== undefined) return reason;
    throw new InputError(`cannot start ${program}: ${message}`);
  });
}

/**
 * Returns lnd's complaint about its config, unless the user's flags cannot be the cause. A release
 * that leaderlab does not know may reject one of the lab's own, which says nothing about the upgrade.
 */
export function findFlagError(message: string, lndFlags: readonly string[]): string | undefined {
  const [reason] = /failed to load config.*/s.exec(message) ?? [];
  const [, unknown] = /unknown flag `(.*?)'/.exec(message) ?? [];
  const isSuspect = (flag: string) => !unknown || flag.replace(/^-+|=.*/gs, "") === unknown;
  return lndFlags.some(isSuspect) ? reason : undefined;
}

async function runOnVersion(target: UpgradeTarget, context: UpgradeContext): Promise<VersionRun> {
  const { options, terminal } = context;
  const { version, program } = target;
  const lnd = { version, program, isReal: target.folder !== undefined };
  const lab = await startRunLab(target, context);
  if (typeof lab === "string") {
    return { ...lnd, failure: "lnd did not start", nodes: [], startError: lab };
  }
  const folder = createRunFolder("upgrade");
  try {
    const nodes = [lab.cluster.node("lnd"), lab.cluster.node("alice")] as const;
    const variables = [...defaultVariables, ...options.variables].map(([name, text]) => [
      name,
      fillPlaceholders(text, ...nodes),
    ]);
    const env = {
      ...terminal.env,
      ...lab.env,
      ...Object.fromEntries(variables),
      [versionVariable]: target.release.version,
      [realVariable]: target.folder,
      [usageVariable]: folder,
    };
    terminal.err(`Running ${options.command[0]} against ${program} …\n`);
    const failure = await runProgram(env, context);
    const providedNodeUsage = [...new Set([...nodes, ...lab.cluster.peers.nodes])].map((node) =>
      node.history.usage(),
    );
    try {
      return { ...lnd, failure, nodes: [...providedNodeUsage, ...readUsage(folder)] };
    } catch (error) {
      return {
        ...lnd,
        failure,
        nodes: providedNodeUsage,
        usageError: (error as Error).message,
      };
    }
  } catch (error) {
    throw error instanceof SpawnError ? new InputError(error.message) : error;
  } finally {
    await lab.stop();
    // A daemon that the program left behind may still be writing here. A failed cleanup must not
    // discard the result.
    await rm(folder, { recursive: true, force: true, maxRetries: 3 }).catch(() => {});
  }
}

/** Runs the program. Resolves with a description of its failure, or undefined if it passed. */
async function runProgram(
  env: Terminal["env"],
  { options, terminal, interrupted }: UpgradeContext,
): Promise<string | undefined> {
  let end: (failure: string | undefined) => void = () => {};
  const ended = new Promise<string | undefined>((resolve) => {
    end = resolve;
  });
  const group = await ProcessGroup.start({
    command: options.command,
    env,
    onLine(line) {
      if (!options.isQuiet) terminal.err(`  ${line}\n`);
    },
    onEnd: ({ code, signal }) => end(code === 0 ? undefined : (signal ?? `exit code ${code}`)),
  });
  void interrupted.then((signal) => group.signal(signal));
  const timer = terminal.clock.setTimer(options.timeoutMs, () => {
    group.signal("SIGKILL");
    end("killed after --timeout");
  });
  return ended.finally(() => timer.cancel());
}
