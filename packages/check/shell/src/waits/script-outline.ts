import {
  type Block,
  literalText,
  type ShellCommand,
  type SimpleCommand,
} from "@leaderlab/check-model";
import { childCommands, walkCommands } from "../syntax/walk-commands.ts";

export type ShellFunction = Extract<ShellCommand, { kind: "function" }>;

/** Returns the program, builtin or function that a simple command names, or an empty string. */
export const commandName = (command: ShellCommand | undefined) =>
  command?.kind === "simple" ? (literalText(command.words[0]) ?? "") : "";

/** An index of a parsed script: what encloses each command, and which functions it uses. */
export class ScriptOutline {
  readonly commands: readonly ShellCommand[];
  readonly simpleCommands: readonly SimpleCommand[];
  readonly functions = new Map<string, ShellFunction>();
  readonly #parents = new Map<ShellCommand, ShellCommand>();
  readonly #text: string;

  constructor(block: Block, text: string) {
    this.#text = text;
    this.commands = [...walkCommands(block)];
    this.simpleCommands = this.commands.filter((command) => command.kind === "simple");
    const { range } = block;
    const root = { kind: "group", isSubshell: false, body: block, redirects: [], range } as const;
    for (const command of [root, ...this.commands]) {
      for (const child of childCommands(command)) this.#parents.set(child, command);
      if (command.kind === "function") this.functions.set(command.name, command);
    }
  }

  source({ range }: Pick<ShellCommand, "range">): string {
    return this.#text.slice(...range).replace(/^[ \t]*#.*/gm, "");
  }

  /** Returns the commands around a command, from the innermost to its function or the script. */
  ancestors(command: ShellCommand): readonly ShellCommand[] {
    const parent = this.#parents.get(command);
    if (parent === undefined) return [];
    return parent.kind === "function" ? [parent] : [parent, ...this.ancestors(parent)];
  }

  enclosingFunction(command: ShellCommand): ShellFunction | undefined {
    return this.ancestors(command).find((item) => item.kind === "function");
  }

  /** Returns the text of these commands, and of every function that they name, directly or not. */
  sourceWithCallees(commands: readonly ShellCommand[]): string {
    return this.#addCallees(commands)
      .map((command) => this.source(command))
      .join("\n");
  }

  /** Returns the simple commands in these commands, and in every function that they name. */
  simpleCommandsWithCallees(commands: readonly ShellCommand[]): readonly SimpleCommand[] {
    const flatten = (command: ShellCommand): readonly SimpleCommand[] =>
      command.kind === "simple" ? [command] : childCommands(command).flatMap(flatten);
    return this.#addCallees(commands).flatMap(flatten);
  }

  #addCallees(commands: readonly ShellCommand[]): readonly ShellCommand[] {
    const included = new Set(commands);
    for (const command of included) {
      for (const word of this.source(command).match(/[\w-]+/g) ?? [])
        included.add(this.functions.get(word) ?? command);
    }
    return [...included];
  }
}
