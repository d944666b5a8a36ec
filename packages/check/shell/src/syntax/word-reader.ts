import type { Block, Range, Redirect, Word, WordPart } from "@leaderlab/check-model";
import type {
  RedirectionNode,
  StatementNode,
  WordNode,
  WordPartNode,
} from "../machine/just-bash.ts";
import type { ScriptScanner } from "./script-scanner.ts";

const redirectOperator = /(?:\d+|\{\w+\})?(<<<|<<-?|<>|<&|<|&>>?|>>|>&|>\||>)/y;

type ExpansionType =
  `${"Parameter" | "Arithmetic"}Expansion` | `${"Command" | "Process"}Substitution`;
type ReadBlock = (statements: readonly StatementNode[], isFile: boolean) => Block;

/** Recovers the source ranges of the words in the shell's syntax tree. */
export class WordReader {
  readonly #scanner: ScriptScanner;
  readonly #readBlock: ReadBlock;

  constructor(scanner: ScriptScanner, readBlock: ReadBlock) {
    this.#scanner = scanner;
    this.#readBlock = readBlock;
  }

  /** Locates the next occurrence of a word. One that is not found gets an empty range. */
  word(node: WordNode): Word {
    const found = this.#scanner.seek(() => this.#wordAtCursor(node));
    const { at } = this.#scanner;
    return (
      found ?? { parts: node.parts.map((part) => withoutLocation(part, [at, at])), range: [at, at] }
    );
  }

  /** Locates the word that comes next. If the parser has rewritten it, its parts get the range of the whole. */
  nextWord(node: WordNode): Word {
    const scanner = this.#scanner;
    scanner.skipBlanks();
    const start = scanner.at;
    const found = this.#wordAtCursor(node);
    if (found !== undefined) return found;
    scanner.at = start;
    scanner.skipWord();
    const range = [start, scanner.at] as const;
    return { parts: node.parts.map((part) => withoutLocation(part, range)), range };
  }

  /** Locates the words of `[[ … ]]` or `((…))`, whose opening bracket has already been consumed. */
  wordsUntil(close: string, nodes: readonly WordNode[]): readonly Word[] {
    const open = this.#literal(close === "]]" ? "[[" : "((");
    const scanner = this.#scanner;
    if (close === "))") {
      scanner.skipToClosing("(", ")");
      scanner.take(")");
      return [open, this.#literal(close)];
    }
    const closeOffset = scanner.text.indexOf(` ${close}`, scanner.at) + 1;
    const words = nodes.map((node) => this.word(node));
    scanner.seekWord(close);
    // A word that the parser has rewritten may match further down, which would misplace all later commands.
    const hasOvershot =
      closeOffset > 0 && scanner.text.slice(closeOffset, scanner.at).includes("\n");
    if (hasOvershot) scanner.at = closeOffset + close.length;
    return [open, ...words, this.#literal(close)];
  }

  isAtRedirect(): boolean {
    const { at } = this.#scanner;
    const isNext = this.#scanner.match(redirectOperator) !== undefined && !this.#scanner.isAt("(");
    this.#scanner.at = at;
    return isNext;
  }

  redirect({ operator, fd, target }: RedirectionNode): Redirect & { readonly range: Range } {
    const scanner = this.#scanner;
    const start = scanner.seek(() => {
      const { at } = scanner;
      return scanner.match(redirectOperator) === undefined ? undefined : at;
    });
    const normalizedOperator = operator === "&>>" ? "&>" : operator === "<<-" ? "<<" : operator;
    const word = target.type === "Word" ? this.nextWord(target) : this.#heredoc(target);
    return {
      descriptor: fd ?? (operator.startsWith("<") ? 0 : 1),
      operator: normalizedOperator,
      target: word,
      range: [start ?? scanner.at, scanner.at],
    };
  }

  /** Locates a here-document's body on the next line. The cursor stays after the delimiter. */
  #heredoc({ content }: Exclude<RedirectionNode["target"], WordNode>): Word {
    const scanner = this.#scanner;
    scanner.match(/[ \t]*[^\s;&|<>()]*/y);
    const { at } = scanner;
    scanner.at = scanner.text.indexOf("\n", at) + 1;
    const body = this.#wordAtCursor(content, true) ?? this.word(content);
    scanner.at = at;
    return body;
  }

  #literal(text: string): Word {
    const range = [this.#scanner.at - text.length, this.#scanner.at] as const;
    return { parts: [{ kind: "text", text, isQuoted: false, range }], range };
  }

  #wordAtCursor({ parts }: WordNode, isHeredoc = false): Word | undefined {
    const scanner = this.#scanner;
    const start = scanner.at;
    const wordParts = this.#parts(parts, isHeredoc);
    if (wordParts === undefined) return undefined;
    if (!isHeredoc && !scanner.isAtEnd && !scanner.isAt("}")) return undefined;
    return { parts: wordParts, range: [start, scanner.at] };
  }

  #parts(nodes: readonly WordPartNode[], isQuoted: boolean): readonly WordPart[] | undefined {
    const parts: WordPart[] = [];
    for (const node of nodes) {
      const found = this.#part(node, isQuoted);
      if (found === undefined) return undefined;
      parts.push(...found);
    }
    return parts;
  }

  #part(node: WordPartNode, isQuoted: boolean): readonly WordPart[] | undefined {
    const scanner = this.#scanner;
    const start = scanner.at;
    const text = (value: string): readonly WordPart[] => {
      return [{ kind: "text", text: value, isQuoted, range: [start, scanner.at] }];
    };
    switch (node.type) {
      case "Literal":
        // The parser drops the quotes around a number.
        if (scanner.takeEscaped(node.value) || scanner.take(`"${node.value}"`))
          return text(node.value);
        return scanner.match(/\$'(?:[^'\\]|\\.)*'/y) === undefined ? undefined : text(node.value);
      case "Escaped":
        return scanner.takeEscaped(node.value) ? text(node.value) : undefined;
      case "Glob":
        return scanner.takeEscaped(node.pattern) ? text(node.pattern) : undefined;
      case "SingleQuoted": {
        if (!scanner.take(`'${node.value}'`)) return undefined;
        const range = [start + 1, scanner.at - 1] as const;
        return [{ kind: "text", text: node.value, isQuoted: true, range }];
      }
      case "DoubleQuoted":
        return this.#doubleQuoted(node.parts);
      case "TildeExpansion":
        return scanner.take(`~${node.user ?? ""}`) ? text(`~${node.user ?? ""}`) : undefined;
      case "BraceExpansion":
        if (!scanner.take("{")) return undefined;
        scanner.skipToClosing("{", "}");
        return text(scanner.text.slice(start, scanner.at));
      default:
        return this.#expansion(node, isQuoted);
    }
  }

  #doubleQuoted(nodes: readonly WordPartNode[]): readonly WordPart[] | undefined {
    const scanner = this.#scanner;
    if (!scanner.take('"')) return undefined;
    const start = scanner.at;
    const parts = this.#parts(nodes, true);
    if (parts === undefined || !scanner.take('"')) return undefined;
    return parts.length > 0
      ? parts
      : [{ kind: "text", text: "", isQuoted: true, range: [start, start] }];
  }

  #expansion(
    node: Extract<WordPartNode, { type: ExpansionType }>,
    isQuoted: boolean,
  ): readonly WordPart[] | undefined {
    const scanner = this.#scanner;
    const start = scanner.at;
    if (node.type === "ParameterExpansion") {
      const name = node.parameter;
      if (scanner.match(/\$\{[#!]?/y) !== undefined) {
        if (!scanner.take(name)) return undefined;
        const from = scanner.at;
        scanner.skipToClosing("{", "}");
        const operation = scanner.text.slice(from, scanner.at - 1);
        return [{ kind: "variable", name, operation, isQuoted, range: [start, scanner.at] }];
      }
      if (!scanner.take(`$${name}`)) return undefined;
      return [{ kind: "variable", name, operation: "", isQuoted, range: [start, scanner.at] }];
    }
    if (node.type === "ArithmeticExpansion") {
      if (!scanner.take("$((")) return undefined;
      scanner.skipToClosing("(", ")");
      const text = scanner.text.slice(start + 3, scanner.at - 1);
      scanner.take(")");
      return [{ kind: "arithmetic", text, range: [start, scanner.at] }];
    }
    const isFile = node.type === "ProcessSubstitution";
    const open = scanner.match(isFile ? /[<>]\(/y : /\$\(|`/y);
    if (open === undefined) return undefined;
    const body = this.#readBlock(node.body.statements, isFile);
    scanner.seekWord(open === "`" ? "`" : ")");
    const range = [start, scanner.at] as const;
    return [{ kind: "command", body, isQuoted, ...(isFile && { isFile }), range }];
  }
}

function withoutLocation(node: WordPartNode, range: Range): WordPart {
  const text = "value" in node ? node.value : undefined;
  return text === undefined
    ? { kind: "variable", name: "", operation: "unsaid", isQuoted: false, range }
    : { kind: "text", text, isQuoted: false, range };
}
