import { quoteForShell } from "@leaderlab/options";
import type { ProcessSpec } from "../../model/deployment/launch.ts";
import {
  defaultConfPath,
  findVolume,
  unknownOutput,
  unknownValue,
} from "../../model/deployment/launch.ts";
import { shellOf } from "../../model/deployment/read-probe.ts";
import { readShellArguments } from "../../model/scripts/shell-arguments.ts";
import { ShellSyntaxError } from "../../model/scripts/syntax.ts";
import { programName } from "../scripts/adapt-script.ts";
import type { ScriptTarget } from "../scripts/machine.ts";
import { programs } from "../scripts/programs/program-table.ts";
import { innerCommand } from "../scripts/programs/wrappers.ts";
import type { StartupResult } from "../scripts/startup-run.ts";
import { IsolatedScript } from "../scripts/worker/isolated-script.ts";
import { ScriptAbortedError } from "../scripts/worker/shell-worker.ts";

/** What a container has done by the time that it starts lnd. */
export interface EntrypointResult extends StartupResult {
  /** The scripts that it may have run. The first one is the container's main process. */
  readonly scripts: readonly string[];
  /** Whether the first script was passed with `-c`, in which case the shell execs its last command. */
  readonly isInline: boolean;
  /** A program that the virtual shell lacks, and that was given a configuration file. */
  readonly unknownWriter?: string | undefined;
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

/**
 * Runs a process in the virtual shell until it starts lnd. `written` holds the files that earlier
 * containers have left in its volumes. A process that is lnd itself needs no shell.
 */
export async function runEntrypoint(
  process: ProcessSpec,
  written: StartupResult["files"] = {},
): Promise<EntrypointResult> {
  const argv = unwrap(process.argv);
  const [program = "", ...args] = argv;
  if (programName(program) === "lnd") return { args, files: written, scripts: [], isInline: false };
  const files = { ...collectFiles(process), ...written };
  const script = findScript(argv, files);
  const scripts = [
    script?.text ?? "",
    ...Object.values(files).filter((text) => text.startsWith("#!")),
  ];
  const notStarted = { files: written, scripts, isInline: script?.isInline === true };
  if (script === undefined) return notStarted;
  const text = inlineSourcedFiles(script.text, files);
  try {
    const prologue = `set -- ${script.args.map(quoteForShell).join(" ")}; `;
    const env = completeEnv(process, [text, ...scripts.slice(1)].join("\n"));
    const parsed = await IsolatedScript.parse(prologue + text, { env });
    const run = await parsed.run({ node: noNode, startup: { files } });
    const writer = run.programs.find(
      (item) =>
        item.name !== "lnd" &&
        !programs.has(item.name) &&
        item.args.some((arg) => /lnd[\w.-]*\.conf/.test(arg)),
    );
    return { ...notStarted, ...run.startup, unknownWriter: writer?.name };
  } catch (error) {
    if (error instanceof ShellSyntaxError || error instanceof ScriptAbortedError) return notStarted;
    throw error;
  }
}

/** Removes wrappers such as `tini --` and `gosu lnd`, which exec their command or forward signals to it. */
export function unwrap(argv: readonly string[]): readonly string[] {
  const inner = innerCommand(programName(argv[0] ?? ""), argv.slice(1));
  return inner === undefined || inner.length === 0 ? argv : unwrap(inner.map((word) => word ?? ""));
}

/** Returns the script that a command runs, with its positional parameters. */
function findScript(argv: readonly string[], files: StartupResult["files"]) {
  const shell = shellOf(argv);
  if (shell !== undefined) {
    return { text: argv[shell.index] ?? "", args: argv.slice(shell.index + 2), isInline: true };
  }
  const isShell = /^(?:ba|da|a)?sh$/.test(programName(argv[0] ?? ""));
  const index = isShell ? 1 + readShellArguments(argv.slice(1)).index : 0;
  const text = files[(argv[index] ?? "").replace(/^(?:\.?\/)?/, "/")];
  return text === undefined || text.startsWith("${?")
    ? undefined
    : { text, args: argv.slice(index + 1), isInline: false };
}

/** Loads the mounted files that the process may read. A file of a missing volume holds a placeholder. */
function collectFiles({
  argv,
  env,
  paths,
  volumes,
  readFile,
}: ProcessSpec): StartupResult["files"] {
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
    const volume = findVolume(volumes, path);
    const isFolder = [...pending].some((other) => other.startsWith(`${path}/`));
    if (text !== undefined) files[path] = text;
    else if (volume?.missing !== undefined && !isFolder) files[path] = `${unknownValue(path)}\n`;
    if (text?.startsWith("#!") && pending.size < maxPaths)
      for (const item of findPaths(text)) pending.add(item);
  }
  return files;
}

const sourceCommand = /^[ \t]*(?:\.|source)[ \t]+["']?([^\s;"']+)["']?/gm;

/** Replaces `. FILE` with the file, since the virtual shell skips that command. */
function inlineSourcedFiles(text: string, files: StartupResult["files"]): string {
  return text.replace(sourceCommand, (whole, path: string) => {
    const content = files[path];
    return content === undefined || content.startsWith("${?") ? whole : `${content}\n:`;
  });
}

/** Gives a value to each variable that a script reads without a default: empty, or a placeholder if it may be set elsewhere. */
function completeEnv(
  { env, hasUnknownEnv }: ProcessSpec,
  text: string,
): ReadonlyMap<string, string> {
  const isUnknown = hasUnknownEnv === true || text.search(sourceCommand) >= 0;
  const names = [...text.matchAll(/\$\{?([A-Za-z]\w*)/g)].map(([, name = ""]) => name);
  const unset = names.filter(
    (name) =>
      !/^(?:HOME|USER|PWD|PATH|IFS)$/.test(name) && !new RegExp(`\\$\\{${name}:?[-=+]`).test(text),
  );
  const guess = (name: string) =>
    name === "RANDOM" ? unknownOutput(name) : isUnknown ? unknownValue(name) : "";
  return new Map([...unset.map((name) => [name, guess(name)] as const), ...env]);
}
