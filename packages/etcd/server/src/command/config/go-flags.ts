import { GoValueError, goQuote, goTexts } from "@leaderlab/golang";
import { FlagError } from "../../common/flag-error.ts";
import type { FlagKind } from "./flag-table.ts";
import { type FlagValue, parseFlagValue } from "./flag-value.ts";

/**
 * A flag from the command line, written as `--name=value` or `--name value`, with one or two
 * dashes.
 */
export interface ParsedFlag {
  readonly name: string;
  readonly value: FlagValue;
}

/** A parsed command line. */
export interface GoFlags {
  readonly flags: readonly ParsedFlag[];
  /** The first argument that is not a flag, and everything after it. */
  readonly rest: readonly string[];
  /** Whether help was requested. Parsing stops at that argument. */
  readonly isHelp: boolean;
}

/**
 * Parses a command line like Go's flag package. Boolean flags take no separate value, and parsing
 * stops at `--` or at the first positional argument. Throws FlagError with Go's message.
 */
export function parseGoFlags(
  argv: readonly string[],
  lookUpKind: (name: string) => FlagKind | undefined,
): GoFlags {
  const flags: ParsedFlag[] = [];
  let index = 0;
  while (index < argv.length) {
    const argument = argv[index] ?? "";
    if (!/^-./.test(argument)) break;
    index += 1;
    if (argument === "--") break;
    const [, name = "", hasValue, inlineValue = ""] = /^--?([^=]*)(=)?(.*)$/s.exec(argument) ?? [];
    if (name === "" || name.startsWith("-"))
      throw new FlagError(goTexts.badFlagSyntax(argument), "usage");
    const kind = lookUpKind(name);
    if (kind === undefined && (name === "help" || name === "h"))
      return { flags, rest: [], isHelp: true };
    if (kind === undefined) throw new FlagError(goTexts.unknownFlag(name), "usage");
    let text = inlineValue;
    if (!hasValue && (kind === "bool" || kind === "former")) text = "true";
    else if (!hasValue) {
      const next = argv[index];
      if (next === undefined) throw new FlagError(goTexts.flagNeedsArgument(name), "usage");
      text = next;
      index += 1;
    }
    flags.push({ name, value: readFlagValue(name, kind, text) });
  }
  return { flags, rest: argv.slice(index), isHelp: false };
}

/** Parses a flag's value. Throws FlagError with the text of Go's flag package. */
function readFlagValue(name: string, kind: FlagKind, text: string): FlagValue {
  try {
    return parseFlagValue(kind, text);
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    const formatError = kind === "bool" ? goTexts.invalidBooleanFlag : goTexts.invalidFlag;
    throw new FlagError(formatError(goQuote(text), name, error.message), "usage");
  }
}
