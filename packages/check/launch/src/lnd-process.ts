import { findGuardedCommand, literalText, type Range } from "@leaderlab/check-model";
import { IsolatedScript, walkCommands } from "@leaderlab/check-shell";
import { startsLnd, unwrap } from "./starts-lnd.ts";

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
  return (await listCommands(text, isInline)).find(({ words, replacesShell }) => {
    const argv = unwrap(words.map((word) => literalText(word) ?? ""));
    return !replacesShell && (startsLnd(argv) || findGuardedCommand(argv) !== undefined);
  })?.range;
}

/** Lists a script's simple commands, and whether each one replaces the shell instead of running as its child. */
export async function listCommands(text: string, isInline: boolean) {
  const block = await IsolatedScript.parseBlock(text);
  if (block === undefined) return [];
  const commands = [...walkCommands(block)];
  const subshells = commands.filter(
    (item) => item.kind === "background" || (item.kind === "pipeline" && item.commands.length > 1),
  );
  const last = block.items.at(-1);
  // With -c, dash, bash and BusyBox replace themselves with the last command.
  const tail = last?.kind === "and-or" ? last.rest.at(-1)?.command : last;
  return commands.flatMap((command) => {
    if (command.kind !== "simple") return [];
    const { words, range } = command;
    const isInSubshell = subshells.some(
      (item) => item.range[0] <= range[0] && range[1] <= item.range[1],
    );
    const isExec = literalText(words[0]) === "exec" && words.length > 1;
    const replacesShell = !isInSubshell && (isExec || (isInline && command === tail));
    return [{ words, range, replacesShell }];
  });
}
