import {
  findShellCall,
  type HeldState,
  hasBusyBoxWget,
  isOfficialImage,
  literalText,
  type ShellCommand,
} from "@leaderlab/check-model";
import {
  findUrl,
  innerCommand,
  lndClients,
  type ScriptRun,
  walkCommands,
} from "@leaderlab/check-shell";
import type { CalledCommand } from "./called-command.ts";
import type { ProbeResults } from "./probe-results.ts";

/** How long the kubelet waits for the container runtime after a probe's timeout. */
const runtimeRequestTimeoutMs = 120_000;

/** A client that is still waiting for lnd when the runtime kills the probe's first process. */
export interface Hang {
  readonly name: string;
  /** Undefined if the call is inside another command's argument. */
  readonly command: CalledCommand | undefined;
  /** Whether the client never gives up. */
  readonly isEndless: boolean;
  /** How long the attempt outlasts its timeout. It is 0 unless the kubelet runs the probe. */
  readonly overrunMs: number;
}

/**
 * Finds the client that outlives a probe's timeout in a state. containerd kills only the process
 * that it started, and then waits until that process's children have closed their output.
 */
export function findHang(probe: ProbeResults, state: HeldState): Hang | undefined {
  const { limitMs, parsed } = probe;
  const run = probe.script?.getRun(state);
  if (run === undefined || limitMs === undefined) return undefined;
  const keepsChildren = isOfficialImage(parsed.image) && timesOutShell(run);
  for (const { name, args, atMs, endMs, dueMs, command: site } of run.programs) {
    // BusyBox's wget leaves TLS to a child process, which has no time limit.
    const hasTlsChild =
      name === "wget" && hasBusyBoxWget(parsed.image) && findUrl(args)?.protocol === "https:";
    const mayRetry = name === "wget" && !hasBusyBoxWget(parsed.image) && endMs === dueMs;
    const retryMs = mayRetry && endMs > atMs ? getRetryMs(args, endMs - atMs) : 0;
    const ownExitMs = (keepsChildren ? dueMs : endMs) + retryMs;
    const exitMs = hasTlsChild && endMs > atMs ? Number.POSITIVE_INFINITY : ownExitMs;
    if (!lndClients.has(name) || atMs >= limitMs || exitMs <= limitMs) continue;
    if (probe.missingPrograms.some((missing) => missing.name === name)) return undefined;
    const calls = probe.commands.filter((item) => item.name === name);
    const command = calls.find(({ range }) => range[0] === site?.range[0]) ?? calls[0];
    if (command !== undefined && !hasTlsChild && isFirstProcess(command, probe)) return undefined;
    const isAwaited = parsed.isContainer === true && holdsOutput(command, probe);
    const overrunMs = isAwaited ? Math.min(exitMs - limitMs, runtimeRequestTimeoutMs) : 0;
    return { name, command, isEndless: !Number.isFinite(exitMs), overrunMs };
  }
  return undefined;
}

/**
 * Returns how long GNU wget retries a request that timed out. It does not retry a TLS handshake. Its
 * default of 20 tries outlasts the kubelet's wait, and so counts as endless.
 */
function getRetryMs(args: readonly string[], tryMs: number): number {
  if (findUrl(args)?.protocol !== "http:") return 0;
  const tries = Number(/(?:^| )(?:-[a-zA-Z]*t|--tries)[ =]?(\d+)/.exec(args.join(" "))?.[1]);
  // It pauses for 1 s after the first try, and for 1 s more after each further one.
  return tries > 0 ? (tries - 1) * (tryMs + 500 * tries) : Number.POSITIVE_INFINITY;
}

/** Returns whether `timeout` runs a shell. BusyBox's then kills that shell, but not its children. */
function timesOutShell({ programs }: ScriptRun): boolean {
  return programs.some(({ name, args }) => {
    const argv = name === "timeout" ? innerCommand(name, args) : undefined;
    const words = argv?.map((word) => word ?? "") ?? [];
    return /[|;&(]/.test(words[findShellCall(words)?.index ?? -1] ?? "");
  });
}

/** Returns whether the runtime starts a command itself, or the probe's shell replaces itself with it. */
function isFirstProcess({ text, range, shell }: CalledCommand, { parsed, block }: ProbeResults) {
  if (text === undefined) return true;
  if (text !== parsed.script?.text) return false;
  const statement = block?.items.find((item) => item.range[0] === range[0]);
  if (statement?.kind !== "simple") return false;
  if (literalText(statement.words[0]) === "exec") return true;
  // `sh -c` does that with its last command, and a script file does not. Nor does bash if it redirects.
  const forks = text.text.startsWith("#!") || (shell === "bash" && statement.redirects.length > 0);
  return statement === block?.items.at(-1) && !forks;
}

/** Returns whether a command, or another one in its pipeline, inherits the probe's stdout or stderr. */
function holdsOutput(command: CalledCommand | undefined, { parsed, block }: ProbeResults): boolean {
  if (block === undefined || command === undefined || command.text !== parsed.script?.text)
    return true;
  const pipeline = [...walkCommands(block)].find(
    ({ range }) => `${range}` === `${command.pipeline}`,
  );
  if (pipeline === undefined) return true;
  const members = pipeline.kind === "pipeline" ? pipeline.commands : [pipeline];
  return members.some((member) => inheritsOutput(member, member !== members.at(-1)));
}

function inheritsOutput(command: ShellCommand, isPiped: boolean): boolean {
  const inherited = new Set(isPiped ? [2] : [1, 2]);
  for (const { descriptor, operator, target } of "redirects" in command ? command.redirects : []) {
    if (operator === "&>") inherited.clear();
    else if (operator === ">&" && inherited.has(Number(literalText(target))))
      inherited.add(descriptor);
    else inherited.delete(descriptor);
  }
  return inherited.size > 0;
}
