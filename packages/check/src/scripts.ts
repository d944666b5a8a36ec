/** Deprecated synchronous functions that parse shell scripts. They block the thread, and require Node. */
import { callInThread } from "./call-in-thread.ts";
import { walkCommands } from "./harness/scripts/syntax/walk-commands.ts";
import {
  type Block,
  literalText,
  type Range,
  type ShellCommand,
  ShellSyntaxError,
} from "./model/scripts/syntax.ts";

export { parseLncli } from "./harness/scripts/programs/lncli.ts";
export { parseFlags } from "./harness/scripts/programs/parse-flags.ts";
export { inlineScript, innerCommand } from "./harness/scripts/programs/wrappers.ts";
export { walkCommands as commandsIn } from "./harness/scripts/syntax/walk-commands.ts";
export {
  type Block,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
  type SimpleCommand,
  type Word,
  type WordPart,
} from "./model/scripts/syntax.ts";

type ParseResult = Block | { readonly message: string; readonly offset: number };

const sourceByBlock = new WeakMap<Block, string>();

/**
 * Parses a shell script, or a range of a text that holds one. Throws a ShellSyntaxError.
 *
 * @deprecated Blocks the thread. Use `tryReadScript` from `@leaderlab/check/shell`.
 */
export function readScript(text: string, [from, to]: Range = [0, text.length]): Block {
  // Blank out the text before the range, so that offsets refer to the whole text.
  const paddedText = text.slice(0, from).replace(/[^\n]/g, " ") + text.slice(from, to);
  const result = callInThread("tryReadScript", [paddedText], {
    modules: ["@leaderlab/check/shell"],
  }) as ParseResult;
  if ("message" in result) throw new ShellSyntaxError(result.message, result.offset);
  sourceByBlock.set(result, paddedText);
  return result;
}

/** Returns the source text of a script that `readScript` parsed. */
export function textOfScript(script: Block | string): string {
  const text = typeof script === "string" ? script : sourceByBlock.get(script);
  if (text === undefined) throw new Error("this script was not read with readScript");
  return text;
}

const alwaysTrue = /^(?:true|:|\[ 1 \]|\[ true \]|test 1|\(\( 1 \)\)|\[\[ 1 \]\])$/;

/**
 * Returns whether a script ends in an infinite loop. Returns false if it cannot be parsed.
 *
 * @deprecated Blocks the thread.
 */
export function isEndless(script: Block | string): boolean {
  try {
    const last = (typeof script === "string" ? readScript(script) : script).items.at(-1);
    if (last?.kind !== "loop" || last.isUntil || last.condition.items.length > 1) return false;
    if (!alwaysTrue.test(literalWords(last.condition.items[0]).join(" "))) return false;
    return ![...walkCommands(last.body)].some((command) =>
      /^(?:break|exit|return|exec)$/.test(literalWords(command)[0] ?? ""),
    );
  } catch (error) {
    if (error instanceof ShellSyntaxError) return false;
    throw error;
  }
}

function literalWords(command: ShellCommand | undefined): readonly string[] {
  return command?.kind === "simple" ? command.words.map((word) => literalText(word) ?? "") : [];
}
