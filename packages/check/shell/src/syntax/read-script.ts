import {
  type Assignment,
  type Block,
  type Range,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
  type SimpleCommand,
  type Word,
} from "@leaderlab/check-model";
import {
  type AssignmentNode,
  type CommandNode,
  type PipelineNode,
  parseScript,
  type RedirectionNode,
  type ScriptNode,
  type SimpleCommandNode,
  type StatementNode,
  type WordNode,
} from "../machine/just-bash.ts";
import { ScriptScanner } from "./script-scanner.ts";
import { WordReader } from "./word-reader.ts";

/** The shell's syntax tree of a script, and our equivalent with source ranges. */
export interface LocatedScript {
  readonly script: ScriptNode;
  readonly block: Block;
  readonly commands: ReadonlyMap<SimpleCommandNode, SimpleCommand>;
}

/** Parses a script into commands with source ranges. Rejects with a ShellSyntaxError. */
export async function readScript(text: string): Promise<Block> {
  return (await locateScript(text)).block;
}

/** Parses a script into both syntax trees. Rejects with a ShellSyntaxError. */
export async function locateScript(text: string): Promise<LocatedScript> {
  const script = await parseScript(text);
  if ("message" in script) {
    const { message, line, column } = script;
    const start = new ScriptScanner(text);
    start.toLine(line, 0);
    throw new ShellSyntaxError(message, Math.min(text.length, start.at + column - 1));
  }
  const commands = new Map<SimpleCommandNode, SimpleCommand>();
  const block = new ScriptReader(new ScriptScanner(text), commands).block(script.statements);
  return { script, block, commands };
}

type NodeByType<Type extends CommandNode["type"]> = Extract<CommandNode, { type: Type }>;

/** Recovers the source ranges that the shell's syntax tree lacks, by scanning the text alongside it. */
class ScriptReader {
  readonly #scanner: ScriptScanner;
  readonly #wordReader: WordReader;
  readonly #commands: Map<SimpleCommandNode, SimpleCommand>;
  /** The offset that this part's line numbers are relative to. */
  readonly #start: number;

  constructor(
    scanner: ScriptScanner,
    commands: Map<SimpleCommandNode, SimpleCommand>,
    start = scanner.at,
  ) {
    this.#scanner = scanner;
    this.#commands = commands;
    this.#start = start;
    // The parser counts lines anew in `$(…)`, but not in `<(…)`.
    this.#wordReader = new WordReader(scanner, (statements, isProcessSubstitution) =>
      new ScriptReader(scanner, commands, isProcessSubstitution ? start : scanner.at).block(
        statements,
      ),
    );
  }

  block(statements: readonly StatementNode[]): Block {
    const start = this.#scanner.at;
    const items = statements.map((statement) => this.#statement(statement));
    const first = items[0]?.range[0] ?? start;
    return { items, range: [first, this.#scanner.at] };
  }

  #statement({ pipelines, operators, background }: StatementNode): ShellCommand {
    const [first, ...others] = pipelines.map((pipeline) => this.#pipeline(pipeline));
    if (first === undefined) return { ...emptyCommand, range: this.#rangeFrom(this.#scanner.at) };
    const range = this.#rangeFrom(first.range[0]);
    const rest = others.map((command, index) => {
      return { operator: operators[index] === "||" ? "||" : "&&", command } as const;
    });
    const command: ShellCommand =
      rest.length === 0 ? first : { kind: "and-or", first, rest, range };
    return background ? { kind: "background", command, range } : command;
  }

  #pipeline({ commands, negated }: PipelineNode): ShellCommand {
    const negationOffset = negated ? this.#scanner.seekWord("!") : undefined;
    const [first, ...others] = commands.map((command) => this.#command(command));
    if (first === undefined) return { ...emptyCommand, range: this.#rangeFrom(this.#scanner.at) };
    if (others.length === 0 && !negated) return first;
    const range = this.#rangeFrom(negationOffset ?? first.range[0]);
    return { kind: "pipeline", isNegated: negated, commands: [first, ...others], range };
  }

  #command(node: CommandNode): ShellCommand {
    switch (node.type) {
      case "SimpleCommand":
        return this.#simple(node);
      case "If":
        return this.#if(node);
      case "While":
      case "Until":
        return this.#loop(node);
      case "For":
      case "CStyleFor":
        return this.#for(node);
      case "Case":
        return this.#case(node);
      case "Group":
      case "Subshell": {
        const isSubshell = node.type === "Subshell";
        const start = this.#consumeKeyword(isSubshell ? "(" : "{");
        const body = this.block(node.body);
        this.#scanner.seekWord(isSubshell ? ")" : "}");
        const redirects = this.#redirects(node.redirections);
        return { kind: "group", isSubshell, body, redirects, range: this.#rangeFrom(start) };
      }
      case "FunctionDef": {
        const start = this.#consumeKeyword("function", node.name);
        const body = this.#command(node.body);
        return { kind: "function", name: node.name, body, range: this.#rangeFrom(start) };
      }
      case "ConditionalCommand":
      case "ArithmeticCommand":
        return this.#testCommand(node);
    }
  }

  #simple(node: SimpleCommandNode): SimpleCommand {
    const scanner = this.#scanner;
    if (node.line !== undefined) scanner.toLine(node.line, this.#start);
    // If the command starts with a redirection, skip the separators and keywords before it.
    scanner.match(/(?:[\s;|!{(]|&(?!>)|\b(?:then|do|else|if|elif)\s)*(?=\d*[<>])/y);
    const assignments: Assignment[] = [];
    const redirects: Redirect[] = [];
    const remaining = [...node.redirections];
    let start: number | undefined;
    const readInOrder = <T>(read: () => T & { readonly range: Range }): T => {
      const isRedirectNext = () => {
        scanner.skipBlanks();
        return remaining[0] !== undefined && this.#wordReader.isAtRedirect();
      };
      while (isRedirectNext()) {
        const redirect = this.#redirect(remaining.shift());
        redirects.push(redirect);
        start ??= redirect.range[0];
      }
      const found = read();
      start ??= found.range[0];
      return found;
    };
    for (const assignment of node.assignments) {
      assignments.push(readInOrder(() => this.#assignment(assignment)));
    }
    const wordNodes = node.name === null ? node.args : [node.name, ...node.args];
    const words = wordNodes.map((word) =>
      readInOrder(() =>
        start === undefined ? this.#wordReader.word(word) : this.#wordReader.nextWord(word),
      ),
    );
    for (const redirection of remaining) {
      const redirect = this.#redirect(redirection);
      redirects.push(redirect);
      start ??= redirect.range[0];
    }
    const range = this.#rangeFrom(start ?? scanner.at);
    const command: SimpleCommand = { kind: "simple", assignments, words, redirects, range };
    this.#commands.set(node, command);
    return command;
  }

  #assignment({ name, value, array }: AssignmentNode): Assignment & { readonly range: Range } {
    const scanner = this.#scanner;
    const start = scanner.seek(() => {
      const from = scanner.at;
      return scanner.take(name) && scanner.match(/(?:\[[^\]]*\])?\+?=/y) ? from : undefined;
    });
    const from = start ?? scanner.at;
    const parts: Word[] = [];
    if (array !== null) {
      const open = scanner.at;
      scanner.skipWord();
      const inner = new ScriptScanner(scanner.text.slice(0, scanner.at), open + 1);
      const reader = new ScriptReader(inner, this.#commands).#wordReader;
      for (const word of array) parts.push(reader.word(word));
    } else if (value !== null && value.parts.length > 0)
      parts.push(this.#wordReader.nextWord(value));
    const range = this.#rangeFrom(parts[0]?.range[0] ?? scanner.at);
    const joinedWord: Word = { parts: parts.flatMap((word) => word.parts), range };
    return { name, value: joinedWord, range: this.#rangeFrom(from) };
  }

  #redirects(redirections: readonly RedirectionNode[]): readonly Redirect[] {
    return redirections.map((redirection) => this.#redirect(redirection));
  }

  #redirect(node: RedirectionNode | undefined): Redirect & { readonly range: Range } {
    if (node === undefined) throw new Error("a redirection is missing");
    return this.#wordReader.redirect(node);
  }

  #if({ clauses, elseBody, redirections }: NodeByType<"If">): ShellCommand {
    const start = this.#consumeKeyword("if");
    const branches = clauses.map(({ condition, body }) => ({
      condition: this.block(condition),
      body: this.block(body),
    }));
    const otherwise = elseBody === null ? undefined : this.block(elseBody);
    this.#scanner.seekWord("fi");
    const redirects = this.#redirects(redirections);
    return { kind: "if", clauses: branches, otherwise, redirects, range: this.#rangeFrom(start) };
  }

  #loop(node: NodeByType<"While"> | NodeByType<"Until">): ShellCommand {
    const isUntil = node.type === "Until";
    const start = this.#consumeKeyword(isUntil ? "until" : "while");
    const condition = this.block(node.condition);
    const body = this.#body(node.body);
    const redirects = this.#redirects(node.redirections);
    return { kind: "loop", isUntil, condition, body, redirects, range: this.#rangeFrom(start) };
  }

  #for(node: NodeByType<"For"> | NodeByType<"CStyleFor">): ShellCommand {
    const start = this.#consumeKeyword("for");
    const name = node.type === "For" ? node.variable : "";
    const listWords = node.type === "For" ? (node.words ?? []) : [];
    if (listWords.length > 0) this.#scanner.seekWord("in");
    const words = listWords.map((word) => this.#wordReader.nextWord(word));
    const body = this.#body(node.body);
    const redirects = this.#redirects(node.redirections);
    return { kind: "for", name, words, body, redirects, range: this.#rangeFrom(start) };
  }

  #body(statements: readonly StatementNode[]): Block {
    this.#scanner.seekWord("do");
    const body = this.block(statements);
    this.#scanner.seekWord("done");
    return body;
  }

  #case({ word, items, redirections }: NodeByType<"Case">): ShellCommand {
    const start = this.#consumeKeyword("case");
    const subject = this.#wordReader.nextWord(word);
    this.#scanner.seekWord("in");
    const clauses = items.map(({ patterns, body, terminator }) => {
      const words = patterns.map((pattern) => this.#wordReader.word(pattern));
      this.#scanner.seekWord(")");
      return { patterns: words, body: this.block(body), end: terminator };
    });
    this.#scanner.seekWord("esac");
    const redirects = this.#redirects(redirections);
    return { kind: "case", subject, clauses, redirects, range: this.#rangeFrom(start) };
  }

  /** Represents `[[ … ]]` and `((…))` as simple commands. */
  #testCommand(
    node: NodeByType<"ConditionalCommand"> | NodeByType<"ArithmeticCommand">,
  ): ShellCommand {
    const isArithmetic = node.type === "ArithmeticCommand";
    const [open, close] = isArithmetic ? ["((", "))"] : ["[[", "]]"];
    const start = this.#consumeKeyword(open);
    const words = this.#wordReader.wordsUntil(close, listOperands(node));
    const redirects = this.#redirects(node.redirections);
    return { kind: "simple", assignments: [], words, redirects, range: this.#rangeFrom(start) };
  }

  #consumeKeyword(...words: readonly string[]): number {
    return this.#scanner.seekWord(...words) ?? this.#scanner.at;
  }

  #rangeFrom(start: number): Range {
    return [start, this.#scanner.at];
  }
}

const emptyCommand = { kind: "simple", assignments: [], words: [], redirects: [] } as const;

function listOperands(node: object): readonly WordNode[] {
  return Object.values(node).flatMap((value) => {
    if (typeof value !== "object" || value === null) return [];
    return (value as { type?: string }).type === "Word" ? [value as WordNode] : listOperands(value);
  });
}
