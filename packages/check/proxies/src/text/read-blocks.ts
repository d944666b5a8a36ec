import { memoize, SourceError } from "@leaderlab/check-model";
import type { ConfigText, Word } from "./config-text.ts";

/** A directive in an nginx-style configuration: a list of words and an optional block. */
export interface Directive {
  /** Its first word; empty for a block without one. */
  readonly name: Word;
  readonly args: readonly Word[];
  readonly words: readonly Word[];
  /** The directives between its braces; undefined without a block. */
  readonly block: readonly Directive[] | undefined;
  /** The start offset. `to` is the offset after the closing brace or semicolon. */
  readonly from: number;
  readonly to: number;
  /** The offset after the opening brace, if there is a block. */
  readonly blockFrom?: number;
  readonly parent: Directive | undefined;
  /** The directives of its block or, at the top level, of its file. It is one of them. */
  readonly siblings?: readonly Directive[];
  readonly indent: string;
}

/** The lexical rules of a block-structured configuration language. */
export interface BlockSyntax {
  /** The terminator of a directive without a block. */
  readonly end: ";" | "\n";
  readonly quotes: string;
  /** Matches the names of blocks that contain another language, such as Lua. */
  readonly foreignBlocks?: RegExp;
}

/** The nesting limit, which is far above that of any real configuration. */
const maxDepth = 50;

/** Parses directives and blocks. Throws a SourceError for an unterminated quote, block or directive. */
export function readBlocks(file: ConfigText, syntax: BlockSyntax): readonly Directive[] {
  return new BlockReader(file, syntax).readBlock(undefined, 0);
}

class BlockReader {
  readonly #file: ConfigText;
  readonly #text: string;
  readonly #syntax: BlockSyntax;
  readonly #endsAtLine: boolean;
  #offset = 0;

  constructor(file: ConfigText, syntax: BlockSyntax) {
    this.#file = file;
    this.#text = file.text;
    this.#syntax = syntax;
    this.#endsAtLine = syntax.end === "\n";
  }

  readBlock(parent: Directive | undefined, depth: number): readonly Directive[] {
    if (depth > maxDepth) this.#fail(`nested more than ${maxDepth} levels deep`, this.#offset);
    const directives: Directive[] = [];
    for (;;) {
      this.#skip(/\s/);
      const char = this.#text[this.#offset];
      if (char === undefined) {
        if (parent === undefined) return directives;
        this.#fail("this block has no }", parent.from);
      }
      // In a line-based syntax, a brace closes the block only if it is a word of its own.
      const closesBlock = char === "}" && (!this.#endsAtLine || /^\}(\s|$)/.test(this.#peek(2)));
      if (closesBlock) {
        if (parent === undefined) this.#fail("unexpected }", this.#offset);
        return directives;
      }
      directives.push(this.#readDirective(parent, directives, depth));
    }
  }

  #readDirective(
    parent: Directive | undefined,
    siblings: readonly Directive[],
    depth: number,
  ): Directive {
    const from = this.#offset;
    const lineFrom = this.#text.lastIndexOf("\n", from - 1) + 1;
    const indent = /^[ \t]*/.exec(this.#text.slice(lineFrom, from))?.[0] ?? "";
    const words: Word[] = [];
    while (!this.#isAtEnd(words)) words.push(this.#readWord());
    const name = words[0] ?? { text: "", from, to: from };
    const head = { name, args: words.slice(1), words, from, parent, siblings, indent };
    if (this.#text[this.#offset] !== "{") {
      if (!this.#endsAtLine) this.#offset += 1;
      const to = this.#endsAtLine ? (words.at(-1)?.to ?? from) : this.#offset;
      return { ...head, block: undefined, to };
    }
    this.#offset += 1;
    const block: Directive[] = [];
    const directive = { ...head, block, blockFrom: this.#offset, to: this.#offset };
    if (this.#syntax.foreignBlocks?.test(name.text) === true) this.#skipForeignBlock(from);
    else block.push(...this.readBlock(directive, depth + 1));
    this.#offset += 1;
    directive.to = this.#offset;
    return directive;
  }

  #isAtEnd(words: readonly Word[]): boolean {
    const last = words.at(-1);
    if (this.#endsAtLine) {
      // After a comma at the end of a line, more words follow.
      this.#skip(last?.text.endsWith(",") === true ? /\s/ : /[ \t\r]/);
      const char = this.#text[this.#offset];
      if (char === "{") return /^\{[ \t\r]*(#.*)?$/.test(this.#restOfLine());
      return char === undefined || char === "\n";
    }
    this.#skip(/\s/);
    const char = this.#text[this.#offset];
    if (char === undefined) this.#fail("this directive has no ;", words[0]?.from ?? this.#offset);
    if (char === "}") this.#fail("a ; is missing before this }", this.#offset);
    if (char !== ";" && char !== "{") return false;
    if (last === undefined) this.#fail(`a name is missing before this ${char}`, this.#offset);
    return true;
  }

  #readWord(): Word {
    const from = this.#offset;
    const quote = this.#text[from] ?? "";
    if (this.#syntax.quotes.includes(quote)) return this.#readQuoted(from, quote);
    const ends = this.#endsAtLine ? /\s/ : /[\s;]/;
    for (;;) {
      const char = this.#text[this.#offset];
      if (char === undefined || ends.test(char)) break;
      // `${name}` is a variable; another brace opens a block.
      if (char === "{" && !this.#endsAtLine && this.#text[this.#offset - 1] !== "$") break;
      this.#offset += char === "\\" && this.#text[this.#offset + 1] !== undefined ? 2 : 1;
    }
    if (this.#offset === from) this.#offset += 1;
    return { text: this.#text.slice(from, this.#offset), from, to: this.#offset };
  }

  /** Reads a quoted word. A backslash escapes only the quote and, in nginx, another backslash. */
  #readQuoted(from: number, quote: string): Word {
    const escapable = quote === "`" ? "" : this.#endsAtLine ? quote : `${quote}\\`;
    let text = "";
    for (let at = from + 1; ; at += 1) {
      const char = this.#text[at];
      if (char === undefined) this.#fail(`this ${quote} is not closed`, from);
      if (char === quote) {
        this.#offset = at + 1;
        return { text, from, to: at + 1 };
      }
      const next = this.#text[at + 1] ?? " ";
      if (char === "\\" && escapable.includes(next)) at += 1;
      text += this.#text[at];
    }
  }

  /** Skips a block in another language by counting braces. */
  #skipForeignBlock(from: number): void {
    for (let depth = 1; ; this.#offset += 1) {
      const char = this.#text[this.#offset];
      if (char === undefined) this.#fail("this block has no }", from);
      if (char === "{") depth += 1;
      if (char === "}") depth -= 1;
      if (depth === 0) return;
    }
  }

  #skip(blanks: RegExp): void {
    for (;;) {
      const char = this.#text[this.#offset];
      if (char === "#") this.#offset += this.#restOfLine().length;
      else if (char !== undefined && blanks.test(char)) this.#offset += 1;
      else if (this.#endsAtLine && /^\\\r?\n/.test(this.#peek(3))) {
        this.#offset += this.#restOfLine().length + 1;
      } else return;
    }
  }

  #peek(length: number): string {
    return this.#text.slice(this.#offset, this.#offset + length);
  }

  #restOfLine(): string {
    const end = this.#text.indexOf("\n", this.#offset);
    return this.#text.slice(this.#offset, end < 0 ? undefined : end);
  }

  #fail(message: string, at: number): never {
    throw new SourceError(message, this.#file.at(at, at + 1));
  }
}

/** Returns every directive, including nested ones, in source order. */
export function allDirectives(directives: readonly Directive[]): readonly Directive[] {
  return directives.flatMap((item) => [item, ...allDirectives(item.block ?? [])]);
}

/** Returns the first directive with this name in a block. */
export function findDirective(
  block: readonly Directive[] | undefined,
  name: string,
): Directive | undefined {
  return listDirectives(block, name)[0];
}

const indexByName = memoize((block: readonly Directive[]) =>
  Map.groupBy(block, ({ name }) => name.text),
);

/** Returns a block's directives of one name, without searching a block of many sites each time. */
export function listDirectives(
  block: readonly Directive[] | undefined,
  name: string,
): readonly Directive[] {
  return (block && indexByName(block).get(name)) ?? [];
}
