/** Offsets in the script's text; the end is exclusive. */
export type Range = readonly [start: number, end: number];

/** A literal or an expansion within a word. `a$b` has two parts. */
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
      /** The text after the name in `${name…}`. Empty for a plain variable. */
      readonly operation: string;
      readonly isQuoted: boolean;
      readonly range: Range;
    }
  | {
      readonly kind: "command";
      readonly body: Block;
      readonly isQuoted: boolean;
      /** True for process substitution, `<(…)` and `>(…)`, which expands to a file name. */
      readonly isFile?: boolean;
      readonly range: Range;
    }
  | { readonly kind: "arithmetic"; readonly text: string; readonly range: Range };

/** A shell word, split into its parts. */
export interface Word {
  readonly parts: readonly WordPart[];
  readonly range: Range;
}

/** `NAME=word` before a command. */
export interface Assignment {
  readonly name: string;
  readonly value: Word;
}

/** A redirection such as `2>&1` or `>FILE`. For a here-document, the target is its body. */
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

/** A program or builtin with its arguments. */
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

export interface CaseClause {
  readonly patterns: readonly Word[];
  readonly body: Block;
  /** `;;` ends the case, `;&` falls through to the next body, and `;;&` tests the next pattern. */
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

/** Thrown for a script that has a syntax error at `offset`, or that exceeds the parser's limits. */
export class ShellSyntaxError extends Error {
  override readonly name = "ShellSyntaxError";
  readonly offset: number;

  constructor(message: string, offset: number) {
    super(message);
    this.offset = offset;
  }
}

/** Returns a word's text, or undefined if it contains an expansion. */
export function literalText(word: Word | undefined): string | undefined {
  if (word === undefined) return undefined;
  let text = "";
  for (const part of word.parts) {
    if (part.kind !== "text") return undefined;
    text += part.text;
  }
  return text;
}
