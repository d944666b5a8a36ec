import { findShellCall } from "../../model/deployment/parsed-probe.ts";
import { findGuardedCommand } from "../../model/deployment/watchdog.ts";
import { baseName } from "../../model/route/file-mount.ts";
import { innerCommand } from "../scripts/programs/wrappers.ts";
import { startsDaemon } from "../scripts/startup-run.ts";
import { splitCommands } from "../scripts/syntax/split-commands.ts";

/** Returns the text of a script that a command names, or undefined if it is not in the checked files. */
type ReadScript = (path: string) => string | undefined;

/** Limits how many scripts deep a command is followed, since scripts can call each other. */
const maxDepth = 4;
/** Matches the programs that run a command after options which are not modelled. */
const launcher =
  /^(?:chpst|setpriv|chroot|catatonit|flock|taskset|numactl|chrt|firejail|torsocks|torify|proxychains4?|envdir|envconsul|vault-env|daemonize|eval|set)$/;
/** Matches flags that no other program is likely to have. */
const lndFlag =
  /^--(?:lnddir|configfile|noseedbackup|rpclisten|restlisten|wallet-unlock-|(?:bitcoin|bitcoind|btcd|neutrino|cluster|db)\.)/;
/** Matches the flags of `docker run` that take no value. */
const dockerSwitch =
  /^(?:-[ditP]+|--(?:rm|init|detach|interactive|tty|privileged|read-only|replace|publish-all|no-healthcheck|sig-proxy))$/;

/** Removes wrappers such as `tini --` and `gosu lnd`, which exec their command or forward signals to it. */
export function unwrap(argv: readonly string[]): readonly string[] {
  const inner = innerCommand(baseName(argv[0] ?? ""), argv.slice(1));
  return inner === undefined || inner.length === 0 ? argv : unwrap(inner.map((word) => word ?? ""));
}

/**
 * Returns whether a command starts lnd: directly, through a wrapper or the watchdog, in a container,
 * or from a script. The word `lnd` among another program's arguments does not count.
 */
export function startsLnd(
  command: readonly string[],
  readScript: ReadScript = () => undefined,
  depth = 0,
): boolean {
  const argv = unwrap(command);
  const [program = "", ...args] = argv;
  const name = baseName(program);
  if (name === "lnd") return startsDaemon(args);
  if (depth >= maxDepth || /^(?:echo|printf|logger)$/.test(name)) return false;
  const guarded = findGuardedCommand(argv);
  if (guarded !== undefined) return startsLnd(guarded, readScript, depth + 1);
  if (/^(?:docker|podman)(?:-compose)?$/.test(name)) return startsContainer(argv);
  const script = findRunScript(argv, readScript);
  if (script !== undefined && scriptStartsLnd(script, readScript, depth + 1)) return true;
  return argv.some((word, at) => baseName(word) === "lnd" && isLaunched(argv, at));
}

/** Returns whether any command of a shell script starts lnd. */
export function scriptStartsLnd(script: string, readScript?: ReadScript, depth = 0): boolean {
  const variables = new Map<string, string>();
  const expand = (word: string) => {
    const [, name = "", fallback] = /^\$\{?(\w+)(?::?[-=]([^}]*))?\}?$/.exec(word) ?? [];
    return (variables.get(name) ?? fallback)?.split(/\s+/) ?? [word];
  };
  return splitCommands(script).some((words) => {
    const start = words.findIndex((word) => !/^(?:\w+=|(?:export|local|readonly)$)/.test(word));
    for (const word of start < 0 ? words : []) {
      const [, name, value = ""] = /^(\w+)=(.*)$/s.exec(word) ?? [];
      if (name !== undefined) variables.set(name, expand(value).slice(0, 50).join(" "));
    }
    return start >= 0 && startsLnd(words.slice(start).flatMap(expand), readScript, depth);
  });
}

/** Returns the script that a command runs: the argument of `sh -c` or `su -c`, or a file. */
function findRunScript(argv: readonly string[], readScript: ReadScript): string | undefined {
  const [program = "", ...args] = argv;
  const inline = findShellCall(argv);
  if (inline !== undefined) return argv[inline.index];
  if (baseName(program) === "su") return args[args.indexOf("-c") + 1];
  if (launcher.test(baseName(program))) return args.map((arg) => readScript(arg)).find(Boolean);
  const isShell = /^(?:(?:ba|da|a)?sh|source|\.)$/.test(baseName(program));
  return readScript(isShell ? (args.find((arg) => !arg.startsWith("-")) ?? "") : program);
}

/** Returns whether the word at `index` is a command that the program runs, rather than a mere argument. */
function isLaunched(argv: readonly string[], index: number): boolean {
  const [previous = "", next] = [argv[index - 1], argv[index + 1]];
  if (!startsDaemon(argv.slice(index + 1))) return false;
  if (previous === "--") return true;
  if (/^-[^=]*$/.test(previous)) return false;
  const program = baseName(argv[0] ?? "");
  // A start script often ends with `exec "$@"`.
  const isLauncher = launcher.test(program) || /entrypoint/.test(program);
  return isLauncher ? /^(?:[-$]|$)/.test(next ?? "") : lndFlag.test(next ?? "");
}

function startsContainer(argv: readonly string[]): boolean {
  const image = findLndImage(argv);
  const startsByName = argv.some((word) => /^(?:start|up)$/.test(word)) && argv.at(-1) === "lnd";
  if (image !== undefined) return startsDaemon(argv.slice(image + 1));
  return startsByName || (argv.includes("run") && argv.some((word) => lndFlag.test(word)));
}

/** Returns the index of the image in `docker run … IMAGE FLAGS`, if it is named `lnd`. */
export function findLndImage(argv: readonly string[]): number | undefined {
  const run = argv.indexOf("run");
  if (run < 0 || !/^(?:docker|podman)/.test(baseName(unwrap(argv)[0] ?? ""))) return undefined;
  let at = run + 1;
  for (let word = argv[at]; word !== undefined && /^-|^\$[^/]*$/.test(word); word = argv[at])
    at += word.startsWith("$") || word.includes("=") || dockerSwitch.test(word) ? 1 : 2;
  return /(?:^|\/)lnd(?:[:@][^/]+)?$/.test(argv[at] ?? "") ? at : undefined;
}
