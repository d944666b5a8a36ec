import type { Block, Range, ShellCommand } from "../../model/scripts/syntax.ts";
import { literalText } from "../../model/scripts/syntax.ts";
import { commandsIn } from "./syntax/commands-in.ts";

/** A script that has been cut down to one wait. What remains keeps its offsets. */
export interface WaitSlice {
  readonly text: string;
  /** Variables that the slice needs in addition to the script's own. */
  readonly env: readonly (readonly [name: string, value: string])[];
  /**
   * `code` is top-level code up to the end, `loop` only its loop,
   * `function` a function that the script calls, `library` one that it only
   * defines, and `files` a loop that waits for lnd's certificate or a macaroon.
   */
  readonly kind: "code" | "loop" | "function" | "library" | "files";
}

const readinessQuery =
  /\bgetinfo\b|\/v1\/state\b|lncli[^\n|;]* state\b|(?:\bn(?:c|cat|etcat) |\/dev\/tcp|grpcurl )[^\n|;]*\b10009\b/i;
const lndClient = /lncli|\/v1\/|\b10009\b/i;
const fileTest = /(-[efrs] +)("[^"\n]*"|[^\s;\]]+)/g;
/** Stands in for every argument, since it is valid as a host, a container, an index and a timeout. */
const anyArgument = "30";
const positionalArguments = [
  ...["1", "2", "3"].map((name) => [name, anyArgument] as const),
  ["#", "3"] as const,
];
/** One-letter names, so that they fit in the place of any path. */
const lndFiles = [
  ["M", "/root/.lnd/data/chain/bitcoin/mainnet/admin.macaroon"],
  ["C", "/root/.lnd/tls.cert"],
] as const;
const maxSlices = 6;
const maxCandidates = 200;

/** Returns a script's waits for lnd, the last one first. Waits for files count only if there is no other. */
export function findWaitSlices(block: Block, text: string): readonly WaitSlice[] {
  const slicer = new Slicer(block, text);
  const queries = slicer.findQueries();
  return queries.length > 0 ? queries : slicer.findFileWait();
}

class Slicer {
  readonly #block: Block;
  readonly #text: string;
  readonly #functions = new Map<string, ShellCommand>();

  constructor(block: Block, text: string) {
    this.#block = block;
    this.#text = text;
    for (const item of block.items)
      if (item.kind === "function") this.#functions.set(item.name, item);
  }

  findQueries(): readonly WaitSlice[] {
    const code = this.#block.items.filter(({ kind }) => kind !== "function");
    const called = this.#findCallees(code);
    const candidates = this.#block.items.filter(
      (item) => this.#findLoops(item).length > 0 || this.#isRetryCall(item),
    );
    const slices: WaitSlice[] = [];
    for (const item of candidates.slice(-maxCandidates).toReversed()) {
      const waits = item.kind === "simple" ? [item] : this.#findLoops(item);
      if (!waits.some((wait) => this.#queriesReadiness(wait))) continue;
      if (item.kind === "function") {
        const text = `${this.#keep([item])}\n${item.name}${` ${anyArgument}`.repeat(3)}`;
        slices.push({ text, env: [], kind: called.has(item) ? "function" : "library" });
      } else {
        // The statements after a loop decide whether giving up ends the script.
        const text = this.#keep(item.kind === "simple" ? [item] : code.slice(code.indexOf(item)));
        const env = /\$\{\d:?-/.test(text) ? [] : positionalArguments;
        slices.push({ text, env, kind: "code" });
        if (item.kind !== "simple") slices.push({ text: this.#keep([item]), env, kind: "loop" });
      }
      if (slices.length >= maxSlices) break;
    }
    return slices;
  }

  findFileWait(): readonly WaitSlice[] {
    // A script that starts lnd waits for these files in order to share them.
    if (/^\s*(?:exec +)?(?:\S*\/)?lnd(?: |$)/m.test(this.#text)) return [];
    const loops = [...commandsIn(this.#block)].filter(({ kind }) => kind === "loop");
    for (const loop of loops.slice(-maxCandidates).toReversed()) {
      if (loop.kind !== "loop") continue;
      const [start, end] = loop.condition.range;
      const condition = this.#text.slice(start, end);
      const rewritten = condition.replace(fileTest, (whole, flag: string, path: string) => {
        const variable = this.#identifyFile(path);
        return variable === undefined ? whole : `${flag}$${variable}`.padEnd(whole.length);
      });
      if (rewritten === condition) continue;
      const kept = this.#keep([loop]);
      // The comment tells the evaluation that the result depends on lnd's files.
      const text = `${kept.slice(0, start)}${rewritten}${kept.slice(end)}\n# macaroon`;
      return [{ text, env: lndFiles, kind: "files" }];
    }
    return [];
  }

  /** Returns the variable of `lndFiles` that stands for a path, if the path is one of lnd's files. */
  #identifyFile(word: string): "M" | "C" | undefined {
    const name = /^"?\$\{?(\w+)\}?"?$/.exec(word)?.[1];
    const path = name ? (new RegExp(`\\b${name}=(\\S+)`).exec(this.#text)?.[1] ?? "") : word;
    if (/\b(?:admin|invoices?|readonly)\.macaroon\b/.test(path)) return "M";
    return /lnd.*\btls\.cert\b/i.test(path) ? "C" : undefined;
  }

  #source({ range }: ShellCommand): string {
    return this.#text.slice(...range);
  }

  /** Returns the loops that can be waits. A `for` loop is one only if it can end early. */
  #findLoops(command: ShellCommand): readonly ShellCommand[] {
    return [...commandsIn({ items: [command], range: command.range })].filter(
      (item) =>
        (item.kind === "loop" ||
          (item.kind === "for" && /\b(?:break|return|exit)\b/.test(this.#source(item)))) &&
        /\bsleep\b/.test(this.#source(item)),
    );
  }

  /** Returns whether a command calls a function that polls, as in `retry 30 lncli getinfo`. */
  #isRetryCall(command: ShellCommand): boolean {
    if (command.kind !== "simple" || command.words.length < 2) return false;
    const callee = this.#functions.get(literalText(command.words[0]) ?? "");
    return callee !== undefined && this.#findLoops(callee).length > 0;
  }

  #queriesReadiness(wait: ShellCommand): boolean {
    const text = [wait, ...this.#findCallees([wait])].map((item) => this.#source(item)).join("\n");
    return readinessQuery.test(text) && lndClient.test(text);
  }

  /** Returns the functions that the commands name, directly or through other functions. */
  #findCallees(commands: readonly ShellCommand[]): ReadonlySet<ShellCommand> {
    const callees = new Set<ShellCommand>();
    const pending = [...commands];
    for (const command of pending) {
      for (const word of this.#source(command).match(/[\w-]+/g) ?? []) {
        const callee = this.#functions.get(word);
        if (callee === undefined || callee === command || callees.has(callee)) continue;
        callees.add(callee);
        pending.push(callee);
      }
    }
    return callees;
  }

  /** Blanks out everything but these commands, the functions that they call, and the script's settings. */
  #keep(commands: readonly ShellCommand[]): string {
    const [first] = commands;
    const settings = this.#block.items.filter(
      (item) =>
        this.#isSetting(item) &&
        (first?.kind === "function" || item.range[0] < (first?.range[0] ?? 0)),
    );
    const ranges: Range[] = [...new Set([...settings, ...this.#findCallees(commands), ...commands])]
      .map(({ range }) => range)
      .sort(([left], [right]) => left - right);
    let text = "";
    for (const [start, end] of ranges) {
      if (start < text.length) continue;
      text += `${"\n".repeat(start - text.length)}${this.#text.slice(start, end)}`;
    }
    return text;
  }

  /** Returns whether a command sets a shell option or a variable, without running a program. */
  #isSetting(command: ShellCommand): boolean {
    if (command.kind !== "simple" || /\$\(|`/.test(this.#source(command))) return false;
    const [name] = command.words;
    return name === undefined || /^(?:set|export|readonly|declare)$/.test(literalText(name) ?? "");
  }
}
