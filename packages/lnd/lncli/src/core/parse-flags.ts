import {
  goFlagReason,
  goQuote,
  goTexts,
  parseGoBool,
  parseGoDuration,
  parseGoFloat,
  parseGoInteger,
} from "@leaderlab/golang";
import { type Flag, type FlagKind, type FlagValue, FlagValues, flagPattern } from "./flag.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { lncliTexts } from "./lncli-texts.ts";

/** An invalid command line. */
export class FlagError extends Error {
  override readonly name = "FlagError";
  /** The kind of error, which determines how lncli prints the usage. */
  readonly source: "argument" | "twoForms" | "environment";

  constructor(message: string, source: FlagError["source"]) {
    super(message);
    this.source = source;
  }
}

/** Parsed flags, and the positional arguments that follow them. */
export interface ParsedFlags {
  readonly flags: FlagValues;
  readonly args: readonly string[];
}

/**
 * Parses flags up to the first positional argument or `--`. Throws a FlagError with the message
 * from Go's flag package or urfave/cli. Mirrors: flag.FlagSet.Parse; urfave/cli v1 normalizeFlags,
 * Flag.ApplyWithError.
 */
export function parseFlags(
  flags: readonly Flag[],
  argv: readonly string[],
  variables: LncliTerminal["env"],
): ParsedFlags {
  const reader = new FlagReader(flags, variables);
  let position = 0;
  for (; position < argv.length; position++) {
    const argument = argv[position] ?? "";
    if (argument.length < 2 || !argument.startsWith("-")) break;
    if (argument === "--") {
      position += 1;
      break;
    }
    if (reader.take(argument, argv[position + 1])) position += 1;
  }
  return { flags: reader.values(), args: argv.slice(position) };
}

class FlagReader {
  readonly #flags: readonly Flag[];
  readonly #values = new Map<string, FlagValue>();
  /** The spellings used on the command line for each flag, keyed by long name. */
  readonly #spellings = new Map<string, Set<string>>();
  readonly #setFlags = new Set<string>();

  constructor(flags: readonly Flag[], variables: LncliTerminal["env"]) {
    this.#flags = flags;
    for (const flag of flags) {
      const text = flag.variable === undefined ? undefined : variables[flag.variable];
      if (text === undefined) continue;
      this.#values.set(flag.names[0], parseEnvValue(flag, text));
      this.#setFlags.add(flag.names[0]);
    }
  }

  /** Parses one flag, and returns true if it consumed the next argument as its value. */
  take(argument: string, next: string | undefined): boolean {
    const [, name = "", inlineValue] = flagPattern.exec(argument) ?? [];
    if (name === "") throw new FlagError(goTexts.badFlagSyntax(argument), "argument");
    const flag = this.#flags.find(({ names }) => names.includes(name));
    if (flag === undefined) throw new FlagError(goTexts.unknownFlag(name), "argument");
    if (flag.kind === "boolean") {
      this.#store(flag, name, parseBoolean(inlineValue ?? "true", name));
      return false;
    }
    const text = inlineValue ?? next;
    if (text === undefined) throw new FlagError(goTexts.flagNeedsArgument(name), "argument");
    this.#store(flag, name, this.#parseValue(flag, name, text));
    return inlineValue === undefined;
  }

  #parseValue(flag: Flag, name: string, text: string): FlagValue {
    if (flag.kind === "string") return text;
    if (flag.kind !== "list") return parseNumber(flag.kind, text, name);
    return [...((this.#values.get(flag.names[0]) ?? []) as readonly string[]), text];
  }

  #store(flag: Flag, name: string, value: FlagValue): void {
    const [longName] = flag.names;
    this.#values.set(longName, value);
    this.#setFlags.add(longName);
    const spellings = this.#spellings.get(longName) ?? new Set();
    this.#spellings.set(longName, spellings.add(name));
  }

  values(): FlagValues {
    for (const { names } of this.#flags) {
      const [first, second] = names.filter((name) => this.#spellings.get(names[0])?.has(name));
      if (first !== undefined && second !== undefined) {
        throw new FlagError(lncliTexts.twoForms(second, first), "twoForms");
      }
    }
    return new FlagValues(this.#flags, this.#values, this.#setFlags);
  }
}

const int64Kind = { isSigned: true, bits: 64, anyBase: true } as const;

function parseEnvValue(flag: Flag, text: string): FlagValue {
  if (flag.kind !== "integer") return text;
  try {
    return parseGoInteger(text, int64Kind);
  } catch (error) {
    const reason = (error as Error).message;
    throw new FlagError(lncliTexts.invalidVariable(text, flag.names[0], reason), "environment");
  }
}

/**
 * Parses a number or duration. Like Go's flag package, it gives no reason for an invalid duration.
 */
function parseNumber(kind: FlagKind, text: string, name: string): FlagValue {
  try {
    if (kind === "duration") return parseGoDuration(text);
    if (kind === "float") return parseGoFloat(text);
    return parseGoInteger(
      text,
      kind === "unsigned" ? { ...int64Kind, isSigned: false } : int64Kind,
    );
  } catch (error) {
    const reason = kind === "duration" ? goTexts.parseError : goFlagReason(error);
    throw new FlagError(goTexts.invalidFlag(goQuote(text), name, reason), "argument");
  }
}

function parseBoolean(text: string, name: string): boolean {
  try {
    return parseGoBool(text);
  } catch (error) {
    const message = goTexts.invalidBooleanFlag(goQuote(text), name, goFlagReason(error));
    throw new FlagError(message, "argument");
  }
}

/**
 * Moves a command's flags in front of its positional arguments, so that users can give them in any
 * order. Positional arguments, and everything after `--`, keep their order. Mirrors: urfave/cli v1
 * reorderArgs.
 */
export function moveFlagsFirst(flags: readonly Flag[], argv: readonly string[]): string[] {
  const first: string[] = [];
  let args: string[] = [];
  let mayBeValue = false;
  for (const [index, argument] of argv.entries()) {
    if (mayBeValue && !isKnownFlag(flags, argument)) {
      mayBeValue = false;
      first.push(argument);
    } else if (argument === "--") {
      args = ["--", ...args, ...argv.slice(index + 1)];
      break;
    } else if (isKnownFlag(flags, argument)) {
      first.push(argument);
      mayBeValue = !argument.includes("=");
    } else {
      args.push(argument);
    }
  }
  return [...first, ...args];
}

function isKnownFlag(flags: readonly Flag[], argument: string): boolean {
  const [, name] = /^--?([^=]+)/.exec(argument) ?? [];
  return name !== undefined && flags.some(({ names }) => names.includes(name));
}
