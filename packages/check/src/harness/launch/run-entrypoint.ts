import { quoteForShell } from "@leaderlab/options";
import type { ProcessSpec } from "../../model/deployment/launch.ts";
import {
  defaultConfPath,
  findVolume,
  isUnknownText,
  unknownOutput,
  unknownValue,
} from "../../model/deployment/launch.ts";
import { findShellCall } from "../../model/deployment/parsed-probe.ts";
import type { WatchdogLaunch } from "../../model/deployment/watchdog.ts";
import { findGuardedCommand, isWatchdogPath } from "../../model/deployment/watchdog.ts";
import { baseName } from "../../model/route/file-mount.ts";
import { readShellArguments } from "../../model/scripts/shell-arguments.ts";
import { ShellSyntaxError } from "../../model/scripts/syntax.ts";
import { internalPrograms } from "../scripts/adapt-script.ts";
import type { ScriptTarget } from "../scripts/machine.ts";
import { programs } from "../scripts/programs/program-table.ts";
import type { StartupResult } from "../scripts/startup-run.ts";
import { IsolatedScript } from "../scripts/worker/isolated-script.ts";
import { ScriptAbortedError } from "../scripts/worker/shell-worker.ts";
import { adaptEntrypoint } from "./adapt-entrypoint.ts";
import { findChildLnd, unwrap } from "./lnd-process.ts";

/** What a container has done by the time that it starts lnd. */
export interface EntrypointResult extends StartupResult {
  /** The scripts that it may have run. The first one is the container's main process. */
  readonly scripts: readonly string[];
  /** Whether the first script was passed with `-c`, in which case the shell execs its last command. */
  readonly isInline: boolean;
  /** A program that the virtual shell lacks, and that was given a configuration file. */
  readonly unknownWriter?: string | undefined;
  readonly watchdog?: WatchdogLaunch;
  /** The files that it read, but that its ConfigMaps and Secrets lack. */
  readonly absentFiles?: readonly string[];
  /** Whether it sourced a file that is not in the checked files. */
  readonly hasUnreadSource?: boolean;
}

/** The machine of a container in which lnd has not started yet. */
const noNode: ScriptTarget = {
  state: "nothing-listening",
  ports: { rest: 0, rpc: 0 },
  files: new Map(),
  connects: () => false,
  rest: async () => "refused",
  lncli: async () => ({ exitCode: 1, stdout: "", stderr: "connection refused\n" }),
};

const maxPaths = 100;
/** Each run of a script can reveal further files that it needs. */
const maxRuns = 8;

/**
 * Runs a process in the virtual shell until it starts lnd. `written` holds the files that earlier
 * containers have left in its volumes. A process that is lnd itself needs no shell.
 */
export async function runEntrypoint(
  process: ProcessSpec,
  written: StartupResult["files"] = {},
): Promise<EntrypointResult> {
  const direct = findGuardedCommand(
    unwrap(process.argv),
    (path) => process.readFile(path)?.text.text,
  );
  const outer: EntrypointResult = direct
    ? { guarded: direct, files: written, scripts: [], isInline: false }
    : await runProcess(process, written);
  if (outer.guarded === undefined) return outer;
  const hasUnknownEnv = process.hasUnknownEnv === true || outer.hasUnreadSource === true;
  const watchdog = {
    ...process,
    argv: outer.guarded,
    env: outer.env ?? process.env,
    hasUnknownEnv,
  };
  const inner = await runProcess(watchdog, outer.files);
  const isLndDetached = (await findChildLnd(inner.scripts[0] ?? "", inner.isInline)) !== undefined;
  return {
    ...outer,
    ...inner,
    watchdog: { ...watchdog, isLndDetached },
    scripts: [...outer.scripts, ...inner.scripts],
    isInline: (direct ? inner : outer).isInline,
    unknownWriter: outer.unknownWriter ?? inner.unknownWriter,
  };
}

async function runProcess(
  process: ProcessSpec,
  written: StartupResult["files"],
): Promise<EntrypointResult> {
  const argv = unwrap(process.argv);
  const [program = "", ...args] = argv;
  if (baseName(program) === "lnd") return { args, files: written, scripts: [], isInline: false };
  const files = { ...collectFiles(process), ...written };
  const script = findScript(argv, files);
  const scripts = [
    script?.text ?? "",
    ...Object.values(files).filter((text) => text.startsWith("#!")),
  ];
  const notStarted = { files: written, scripts, isInline: script?.isInline === true };
  if (script === undefined) return notStarted;

  try {
    const { run, ...inputs } = await runWithFiles(script, process, files);
    const writer = run.programs.find(
      (item) =>
        item.name !== "lnd" &&
        !isWatchdogPath(item.name) &&
        !programs.has(item.name) &&
        item.args.some((arg) => /lnd[\w.-]*\.conf/.test(arg)),
    );
    return { ...notStarted, ...run.startup, ...inputs, unknownWriter: writer?.name };
  } catch (error) {
    if (error instanceof ShellSyntaxError || error instanceof ScriptAbortedError) return notStarted;
    throw error;
  }
}

/** Reruns a script, each time with the files and variables that the previous run missed. */
async function runWithFiles(
  script: { readonly text: string; readonly args: readonly string[] },
  process: ProcessSpec,
  initial: StartupResult["files"],
) {
  const files = { ...initial };
  const prologue = `set -- ${script.args.map(quoteForShell).join(" ")}; `;
  const isUnread = (path: string) => files[path] === undefined || isUnknownText(files[path]);
  const required = new Set<string>();
  let sourced: readonly string[] = [];
  const countInputs = () => Object.keys(files).length + sourced.length + required.size;
  for (let count = 1; ; count++) {
    const main = await adaptEntrypoint(script.text, files);
    const scripts = [main];
    const adapted = { ...files };
    for (const [path, text] of Object.entries(files)) {
      if (!text.startsWith("#!") || isWatchdogPath(path)) continue;
      const nested = await adaptEntrypoint(text, files);
      scripts.push(nested);
      adapted[path] = nested.text;
    }
    const allText = scripts.map(({ text }) => text).join("\n");
    const env = completeEnv(process, allText, sourced.filter(isUnread), required);
    const parsed = await IsolatedScript.parse(prologue + main.text, { env });
    const run = await parsed.run({ node: noNode, startup: { files: adapted } });
    const before = countInputs();
    const listArgs = (program: string) =>
      run.programs.flatMap(({ name, args }) => (name === program ? [args] : []));
    sourced = listArgs(internalPrograms.source).flatMap((args) => args.slice(0, 1));
    const hasFailed = run.startup?.env === undefined && run.exitCode !== 0;
    const missed = [...(run.missedFiles ?? [])];
    for (const [path, use] of missed) {
      const content = supplyFile(process, path, use === "read" || hasFailed);
      if (content !== undefined) files[path] ??= content;
    }
    if (process.hasUnknownEnv || sourced.some(isUnread)) {
      const lookups = listArgs(internalPrograms.lookUp).flat();
      for (const name of lookups.flatMap(findLookedUpNames)) required.add(name);
      // If no other input is missing, the script may have failed because a variable is empty.
      if (hasFailed && countInputs() === before)
        for (const name of scripts.flatMap((item) => item.testedVariables)) required.add(name);
    }
    if (count < maxRuns && countInputs() > before) continue;
    const left = Object.entries(run.startup?.files ?? {})
      .map(([path, item]) => [path, item === adapted[path] ? (files[path] ?? item) : item] as const)
      // A placeholder is no evidence that its file exists.
      .filter(([path, item]) => path in initial || item !== files[path] || !isUnknownText(item));
    const absentFiles = missed.flatMap(([path, use]) =>
      (use === "read" || hasFailed) && !(path in files) ? [path] : [],
    );
    return {
      run,
      files: Object.fromEntries(left),
      absentFiles,
      hasUnreadSource: sourced.some(isUnread),
    };
  }
}

/** Finds the variable names in an argument of `printenv` or `eval`. */
const findLookedUpNames = (arg: string) => arg.match(/^\w+$|(?<=\$\{?)\w+(?![\w:=+-])/g) ?? [];

/**
 * Returns a file's content, or a placeholder if it was not read. It is absent only if its volume is
 * fully known, or if the script can do without it, as on a first start.
 */
function supplyFile(
  { readFile, volumes }: ProcessSpec,
  path: string,
  isNeeded: boolean,
): string | undefined {
  const text = readFile(path)?.text.text;
  const volume = findVolume(volumes, path);
  if (text !== undefined) return text;
  const unread = `${unknownValue(path + (volume?.podPath ?? ""))}\n`;
  if (volume?.missing !== undefined) return unread;
  if (!isNeeded || (volume !== undefined && volume.isPersistent === undefined)) return undefined;
  const isSupplied = volume?.isPersistent === true || /^\/(?:vault|var\/run\/secrets)\//.test(path);
  return isSupplied ? unread : `${unknownOutput(path)}\n`;
}

/** Returns the script that a command runs, with its positional parameters. */
export function findScript(argv: readonly string[], files: StartupResult["files"]) {
  const shell = findShellCall(argv);
  if (shell !== undefined) {
    return { text: argv[shell.index] ?? "", args: argv.slice(shell.index + 2), isInline: true };
  }
  const isShell = /^(?:ba|da|a)?sh$/.test(baseName(argv[0] ?? ""));
  const index = isShell ? 1 + readShellArguments(argv.slice(1)).index : 0;
  const text = files[(argv[index] ?? "").replace(/^(?:\.?\/)?/, "/")];
  return text === undefined || text.startsWith("${?")
    ? undefined
    : { text, args: argv.slice(index + 1), isInline: false };
}

/** Loads the mounted files that the process names. */
function collectFiles(process: ProcessSpec): StartupResult["files"] {
  const { argv, env, paths, readFile } = process;
  const files: { [path: string]: string } = {};
  const findPaths = (text: string) => text.match(/(?:\/[\w.-]+)+/g) ?? [];
  const pending = new Set([
    ...paths,
    ...[...argv, ...env.values()].flatMap(findPaths),
    defaultConfPath(env),
  ]);
  for (const path of pending) {
    if (Object.keys(files).length >= maxPaths) break;
    const text = readFile(path)?.text.text;
    if (text !== undefined) files[path] = text;
    if (text?.startsWith("#!") && pending.size < maxPaths)
      for (const item of findPaths(text)) pending.add(item);
  }
  return files;
}

/**
 * Gives a value to each variable that a script reads without a default, and to the `required` ones:
 * a placeholder if it may be set elsewhere, or else the empty string.
 */
function completeEnv(
  { env, hasUnknownEnv, mayInheritEnv }: ProcessSpec,
  text: string,
  unreadSources: readonly string[],
  required: Iterable<string>,
): ReadonlyMap<string, string> {
  const isUnknown = hasUnknownEnv === true || mayInheritEnv === true || unreadSources.length > 0;
  // This scans the text, because a quoted string may be run as a script too.
  const unset = [...text.matchAll(/\$\{?([A-Za-z]\w*)/g)]
    .map(([, name = ""]) => name)
    .filter((name) => !new RegExp(`\\$\\{${name}:?[-=+]`).test(text));
  const guess = (name: string) => {
    if (name === "RANDOM") return unknownOutput(name);
    return isUnknown ? unknownValue([...unreadSources, name].join(".")) : "";
  };
  return new Map([
    ...[...unset, ...required]
      .filter((name) => /^(?!(?:HOME|USER|PWD|PATH|IFS)$)[A-Za-z]\w*$/.test(name))
      .map((name) => [name, guess(name)] as const),
    // The name of a plain host is not known, so it gets systemd's specifier.
    ["HOSTNAME", "%H"],
    ...env,
  ]);
}
