import { findGuardedCommand } from "../../model/deployment/watchdog.ts";
import type { Range } from "../../model/scripts/syntax.ts";
import { literalText, ShellSyntaxError } from "../../model/scripts/syntax.ts";
import { programName } from "../scripts/adapt-script.ts";
import { innerCommand } from "../scripts/programs/wrappers.ts";
import { startsDaemon } from "../scripts/startup-run.ts";
import { commandsIn } from "../scripts/syntax/commands-in.ts";
import { IsolatedScript } from "../scripts/worker/isolated-script.ts";

/** Removes wrappers such as `tini --` and `gosu lnd`, which exec their command or forward signals to it. */
export function unwrap(argv: readonly string[]): readonly string[] {
  const inner = innerCommand(programName(argv[0] ?? ""), argv.slice(1));
  return inner === undefined || inner.length === 0 ? argv : unwrap(inner.map((word) => word ?? ""));
}

/** Like `findChildLnd`, unless the script has a trap that can forward SIGTERM. */
export async function findUnsignalledLnd(
  text: string,
  isInline: boolean,
): Promise<Range | undefined> {
  return /\btrap\b.*\b(?:(?:SIG)?TERM|15)\b/.test(text) ? undefined : findChildLnd(text, isInline);
}

/** Returns the range of a command that starts lnd as a child of the shell. */
export async function findChildLnd(text: string, isInline: boolean): Promise<Range | undefined> {
  if (!/\blnd\b/.test(text)) return undefined;
  const script = await IsolatedScript.parse(text).catch((error: unknown) => {
    if (!(error instanceof ShellSyntaxError)) throw error;
  });
  if (script === undefined) return undefined;
  const commands = [...commandsIn(script.block)];
  const subshells = commands.filter(
    (item) => item.kind === "background" || (item.kind === "pipeline" && item.commands.length > 1),
  );
  const last = script.block.items.at(-1);
  // With -c, dash, bash and BusyBox replace themselves with the last command.
  const tail = last?.kind === "and-or" ? last.rest.at(-1)?.command : last;
  return commands.find((command) => {
    if (command.kind !== "simple") return false;
    const words = command.words.map((word) => literalText(word) ?? "");
    const [program = "", ...args] = unwrap(words);
    const isLnd = programName(program) === "lnd" && startsDaemon(args);
    if (!isLnd && !findGuardedCommand([program, ...args])) return false;
    if (subshells.some(({ range }) => range[0] <= command.range[0] && command.range[1] <= range[1]))
      return true;
    return words[0] !== "exec" && !(isInline && command === tail);
  })?.range;
}
