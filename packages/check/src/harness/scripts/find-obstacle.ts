import type { Block, Range, ShellCommand } from "../../model/scripts/syntax.ts";
import { literalText } from "../../model/scripts/syntax.ts";
import { scriptMentionsLnd } from "./lnd-addresses.ts";
import type { ScriptRun } from "./script-run.ts";
import { commandsIn } from "./syntax/commands-in.ts";

/** Matches the ways in which a script can query lnd. */
const lndQuery = /\blncli\b|\/v1\/|\b10009\b|\blndinit\b|\$\{?\w*CLI\b/;

/**
 * Finds the part of a script that keeps it from ever reaching lnd here, although it would let the
 * script through on the user's machine: a loop that waits for another program, or, in a waiter, a
 * guard that exits because a file, a tool or an argument is missing.
 */
export function findObstacle(
  block: Block,
  text: string,
  runs: readonly ScriptRun[],
  isWaiter: boolean,
): Range | undefined {
  if (!scriptMentionsLnd(text) || runs.some(({ queriedLnd }) => queriedLnd)) return undefined;
  const executed = [...(runs[0]?.commands ?? [])];
  const [at = -1] = executed.at(-1)?.range ?? [];
  const commands = [...commandsIn(block)];
  const encloses = ({ range }: ShellCommand) => range[0] <= at && at < range[1];
  if (runs.every(({ outcome }) => outcome === "waiting")) {
    return commands.findLast((command) => command.kind === "loop" && encloses(command))?.range;
  }
  if (!isWaiter || !lndQuery.test(text)) return undefined;
  // The innermost conditional around the command that ended the script is the guard.
  const guard = commands.findLast(
    (command) => /^(?:if|and-or|case)$/.test(command.kind) && encloses(command),
  );
  const failed = runs[0]?.exitCode === 0 ? undefined : executed.at(-1);
  const exits = literalText(executed.at(-1)?.words[0]) === "exit";
  const range = (exits ? (guard ?? findExitCaller(commands, executed)) : failed)?.range;
  const source = range === undefined ? ":" : text.slice(...range).trim();
  return source === ":" || lndQuery.test(source) ? undefined : range;
}

/**
 * Returns what to skip for an unconditional `exit`. If it is in a function such as `die`, the wait for
 * lnd may need it too, so this is the guard around the call, or else the top-level command that led to it.
 */
function findExitCaller(
  commands: readonly ShellCommand[],
  executed: readonly ShellCommand[],
): ShellCommand | undefined {
  const findAround = (kinds: RegExp, inner: ShellCommand | undefined) =>
    commands.findLast(
      ({ kind, range }) =>
        inner !== undefined &&
        kinds.test(kind) &&
        range[0] <= inner.range[0] &&
        inner.range[0] < range[1],
    );
  const findFunction = (inner: ShellCommand | undefined) => findAround(/^function$/, inner);
  const exitFunction = findFunction(executed.at(-1));
  if (exitFunction === undefined) return executed.at(-1);
  const call = executed.findLast((command) => findFunction(command) !== exitFunction);
  return (
    findAround(/^(?:if|and-or|case)$/, call) ??
    executed.findLast((command) => findFunction(command) === undefined)
  );
}
