/** Offsets in the script's text; the end is exclusive. */
export type Range = readonly [start: number, end: number];

/** A part of a word. */
export type WordPart =
  | {
      readonly kind: "text";
      readonly text: string;
      readonly isQuoted: boolean;
      readonly range: Range;
    }
  | {
      readonly kind: "variable";
      readonly name: string;
      /** The text after the name in `${name…}`; empty for a plain variable. */
      readonly operation: string;
      readonly isQuoted: boolean;
      readonly range: Range;
    }
  | {
      readonly kind: "command";
      readonly body: Block;
      readonly isQuoted: boolean;
      /** Of bash's `<(…)` and `>(…)`: the word is the name of a file that the command writes or reads. */
      readonly isFile?: boolean;
      readonly range: Range;
    }
  | { readonly kind: "arithmetic"; readonly text: string; readonly range: Range };

/** A word in parts, as written. */
export interface Word {
  readonly parts: readonly WordPart[];
  readonly range: Range;
}

/** `NAME=word` before a command. */
export interface Assignment {
  readonly name: string;
  readonly value: Word;
}

/** `2>&1`, `>FILE` or a heredoc: its target is the next word, or the heredoc's text. */
export interface Redirect {
  readonly descriptor: number;
  readonly operator: "<" | ">" | ">>" | ">&" | "<&" | "<<" | "<<<" | "&>" | "<>" | ">|";
  readonly target: Word;
}

/** A list of commands. */
export interface Block {
  readonly items: readonly ShellCommand[];
  readonly range: Range;
}

/** A program or builtin with its words. */
export interface SimpleCommand {
  readonly kind: "simple";
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
  readonly range: Range;
}

/** Commands joined by `|`, possibly with `!` before them. */
export interface Pipeline {
  readonly kind: "pipeline";
  readonly isNegated: boolean;
  readonly commands: readonly ShellCommand[];
  readonly range: Range;
}

/** One clause of `case`. */
export interface CaseClause {
  readonly patterns: readonly Word[];
  readonly body: Block;
  /** After its body: `;;` ends, bash's `;&` continues with the next body, `;;&` with the next pattern. */
  readonly end: ";;" | ";&" | ";;&";
}

/** A command of any kind. */
export type ShellCommand =
  | SimpleCommand
  | Pipeline
  | {
      readonly kind: "and-or";
      readonly first: ShellCommand;
      readonly rest: readonly { readonly operator: "&&" | "||"; readonly command: ShellCommand }[];
      readonly range: Range;
    }
  | {
      readonly kind: "if";
      readonly clauses: readonly { readonly condition: Block; readonly body: Block }[];
      readonly otherwise: Block | undefined;
      readonly redirects: readonly Redirect[];
      readonly range: Range;
    }
  | {
      readonly kind: "loop";
      readonly isUntil: boolean;
      readonly condition: Block;
      readonly body: Block;
      readonly redirects: readonly Redirect[];
      readonly range: Range;
    }
  | {
      readonly kind: "for";
      readonly name: string;
      readonly words: readonly Word[];
      readonly body: Block;
      readonly redirects: readonly Redirect[];
      readonly range: Range;
    }
  | {
      readonly kind: "case";
      readonly subject: Word;
      readonly clauses: readonly CaseClause[];
      readonly redirects: readonly Redirect[];
      readonly range: Range;
    }
  | {
      readonly kind: "group";
      readonly isSubshell: boolean;
      readonly body: Block;
      readonly redirects: readonly Redirect[];
      readonly range: Range;
    }
  | {
      readonly kind: "function";
      readonly name: string;
      readonly body: ShellCommand;
      readonly range: Range;
    }
  | { readonly kind: "background"; readonly command: ShellCommand; readonly range: Range };

/** A script with a syntax error, or that is too large; `offset` is where. */
export class ShellSyntaxError extends Error {
  override readonly name = "ShellSyntaxError";
  readonly offset: number;

  constructor(message: string, offset: number) {
    super(message);
    this.offset = offset;
  }
}

/** A word's text when it contains no variables or commands; otherwise undefined. */
export function literalOf(word: Word | undefined): string | undefined {
  if (word === undefined) return undefined;
  let text = "";
  for (const part of word.parts) {
    if (part.kind !== "text") return undefined;
    text += part.text;
  }
  return text;
}
