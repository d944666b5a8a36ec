/*
 * Names of earlier releases for reading shell scripts. They block until the shell's parser has answered, and need Node.
 */
import { callInThread } from "./call-in-thread.ts";
import {
  type Block,
  literalOf,
  type Range,
  type ShellCommand,
  ShellSyntaxError,
} from "./model/scripts/syntax.ts";
import { commandsIn } from "./play/scripts/syntax/commands-in.ts";

export {
  type Block,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
  type SimpleCommand,
  type Word,
  type WordPart,
} from "./model/scripts/syntax.ts";
export { parseLncli } from "./play/scripts/programs/lncli.ts";
export { parseFlags } from "./play/scripts/programs/parse-flags.ts";
export { inlineScript, innerCommand } from "./play/scripts/programs/wrappers.ts";
export { commandsIn } from "./play/scripts/syntax/commands-in.ts";

type Read = Block | { readonly message: string; readonly offset: number };

const texts = new WeakMap<Block, string>();

/**
 * Reads a shell script, or part of a text that is one. Throws a ShellSyntaxError.
 *
 * @deprecated Blocks until the result is there.
 */
export function readScript(text: string, [from, to]: Range = [0, text.length]): Block {
  // What is before the part stays as blanks, so that its places are those of the whole text.
  const part = text.slice(0, from).replace(/[^\n]/g, " ") + text.slice(from, to);
  const read = callInThread("tryReadScript", [part], {
    modules: ["@leaderlab/check/shell"],
  }) as Read;
  if ("message" in read) throw new ShellSyntaxError(read.message, read.offset);
  texts.set(read, part);
  return read;
}

/** The text of a script that `readScript` has read. */
export function textOfScript(script: Block | string): string {
  const text = typeof script === "string" ? script : texts.get(script);
  if (text === undefined) throw new Error("this script was not read with readScript");
  return text;
}

const always = /^(?:true|:|\[ 1 \]|\[ true \]|test 1|\(\( 1 \)\)|\[\[ 1 \]\])$/;

/**
 * Whether a script ends in a loop that nothing leaves. One that cannot be read is none.
 *
 * @deprecated Blocks until the result is there.
 */
export function isEndless(script: Block | string): boolean {
  try {
    const last = (typeof script === "string" ? readScript(script) : script).items.at(-1);
    if (last?.kind !== "loop" || last.isUntil || last.condition.items.length > 1) return false;
    if (!always.test(wordsOf(last.condition.items[0]).join(" "))) return false;
    return ![...commandsIn(last.body)].some((command) =>
      /^(?:break|exit|return|exec)$/.test(wordsOf(command)[0] ?? ""),
    );
  } catch (error) {
    if (error instanceof ShellSyntaxError) return false;
    throw error;
  }
}

function wordsOf(command: ShellCommand | undefined): readonly string[] {
  return command?.kind === "simple" ? command.words.map((word) => literalOf(word) ?? "") : [];
}
