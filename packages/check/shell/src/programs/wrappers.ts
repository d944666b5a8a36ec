import { readShellArguments } from "@leaderlab/check-model";
import { parseDurationMs } from "./parse-flags.ts";
import { notModelled, type ProgramCall, programResult, type ShellProgram } from "./program.ts";

type Arguments = readonly (string | undefined)[];

const flagsWithValue: ReadonlyMap<string, string> = new Map([
  ["timeout", "-s -k --signal --kill-after"],
  ["sudo", "-u -g -h -p -C --user --group"],
  ["runuser", "-u -g --user --group"],
  ["doas", "-u -C"],
  ["env", "-u -C --unset --chdir"],
  ["nice", "-n"],
  ["ionice", "-c -n --class --classdata"],
  ["stdbuf", "-i -o -e"],
  ["docker", "-H --context --host -c"],
  ["podman", "-H --url --connection"],
  ["docker-compose", "-f -p --file --project-name --profile --env-file"],
]);
const execFlagsWithValue = "-u -e -w --user --env --workdir --env-file --index";
/** Matches the flags that keep a wrapper from returning its command's result. */
const detachingFlags: ReadonlyMap<string, RegExp> = new Map([
  ["sudo", /^(?:-[a-zA-Z]*[blveVK]|--(?:background|list|validate|edit))$/],
  ["runuser", /^(?:-\w*c|--command)/],
  ["setsid", /^(?:-f|--fork)$/],
  ["timeout", /^(?:-p|--preserve-status)$/],
  ...["docker", "podman", "docker-compose"].map(
    (name) => [name, /^(?:-[itT]*d[itT]*|--detach)$/] as const,
  ),
]);

/** Returns the first flag before the wrapped command whose effect is not modelled. */
function findUnknownFlag(name: string, args: readonly string[], argv: readonly string[]) {
  const wrapperArgs = args.slice(0, args.length - argv.length);
  const flagLists = [flagsWithValue.get(name), flagsWithValue.get("docker-compose")];
  const knownFlags = [...flagLists, execFlagsWithValue].join(" ").split(" "); // An unknown long flag may or may not take the next argument as its value.
  const isAmbiguous = (arg: string) =>
    /^--[\w-]+$/.test(arg) &&
    !knownFlags.includes(arg) &&
    !harmlessSwitches.test(arg) &&
    !wrapperArgs.includes("--");
  return wrapperArgs.find((arg) => detachingFlags.get(name)?.test(arg) || isAmbiguous(arg));
}

/** Matches the wrappers whose command follows their flags directly. */
const plainWrappers =
  /^(?:sudo|doas|runuser|command|exec|nice|nohup|time|stdbuf|setsid|ionice|tini|dumb-init)$/;
const harmlessSwitches =
  /^--(?:foreground|verbose|interactive|tty|no-TTY|no-tty|privileged|preserve-env|non-interactive|login|set-home|wait|single-child)$/;

/** Returns the command that a wrapper runs, or undefined if it runs none. */
export function innerCommand(name: string, args: Arguments): Arguments | undefined {
  const rest = dropFlags(args, flagsWithValue.get(name) ?? "");
  if (/^(?:timeout|gosu|su-exec|s6-setuidgid)$/.test(name)) return rest.slice(1);
  if (name === "docker" || name === "podman" || name === "docker-compose") {
    const compose = flagsWithValue.get("docker-compose") ?? "";
    const verb = rest[0] === "compose" ? dropFlags(rest.slice(1), compose) : rest;
    return verb[0] === "exec" ? dropFlags(verb.slice(1), execFlagsWithValue).slice(1) : undefined;
  }
  if (name === "kubectl" || name === "oc") {
    const at = args.indexOf("--");
    return args.includes("exec") && at >= 0 ? args.slice(at + 1) : undefined;
  }
  if (name === "env") {
    const at = rest.findIndex((arg) => arg === undefined || !/^\w+=/.test(arg));
    return at < 0 ? undefined : rest.slice(at);
  }
  return plainWrappers.test(name) ? rest : undefined;
}

function dropFlags(args: Arguments, flags: string): Arguments {
  const names = new Set(flags.split(" "));
  let at = 0;
  while (args[at]?.startsWith("-") === true && args[at - 1] !== "--") {
    at += names.has(args[at] ?? "") ? 2 : 1;
  }
  return args.slice(at);
}

function notModelledWrapper(call: ProgramCall, flag: string) {
  if (call.args.some((arg) => /\blncli\b/.test(arg))) call.machine.queriedLnd = true;
  return notModelled(call, flag);
}

/** Runs the wrapped command, as in `sudo lncli state` or `docker exec lnd lncli state`. */
export const wrapper: ShellProgram = (call) => {
  const wrappedCommand = innerCommand(call.name, call.args);
  const argv = wrappedCommand?.flatMap((arg) => arg ?? []) ?? [];
  if (argv.length === 0) return call.machine.stubUnknown(call);
  const unknown = findUnknownFlag(call.name, call.args, argv);
  return unknown === undefined ? call.run(argv) : notModelledWrapper(call, unknown);
};

/** Simulates su, as in `su -c 'lncli state' lnd`. */
export const su: ShellProgram = (call) => {
  const flagIndex = call.args.findIndex((arg) => /^(?:-\w*c|--command)$/.test(arg));
  const script = call.args[flagIndex + 1];
  return flagIndex >= 0 && script !== undefined
    ? call.run(["sh", "-c", script])
    : notModelledWrapper(call, "");
};

/** Simulates timeout in virtual time. */
export const timeout: ShellProgram = async (call) => {
  const [limit] = dropFlags(call.args, flagsWithValue.get("timeout") ?? "");
  const argv = innerCommand("timeout", call.args)?.flatMap((arg) => arg ?? []) ?? [];
  const limitMs = parseDurationMs(limit);
  const unknown = findUnknownFlag("timeout", call.args, argv);
  if (unknown !== undefined) return notModelledWrapper(call, unknown);
  if (argv.length === 0 || limitMs === undefined) return programResult(125);
  return call.run(argv, limitMs === 0 ? undefined : limitMs);
};

/** Returns the script argument of `sh -c`, or undefined for other calls. */
export function inlineScript(
  args: Arguments,
): { readonly script: string; readonly index: number } | undefined {
  const { isInline, index } = readShellArguments(args);
  const script = args[index];
  return isInline && script !== undefined ? { script, index } : undefined;
}
