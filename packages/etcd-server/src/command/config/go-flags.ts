import { GoValueError, goQuote, goTexts } from "@leaderlab/golang";
import { FlagError } from "../../common/flag-error.ts";
import type { FlagKind } from "./flag-table.ts";
import { type FlagValue, parseFlagValue } from "./flag-value.ts";

/** A given flag: `--name=value`, `--name value`, and the same with one dash. */
export interface GivenFlag {
  readonly name: string;
  readonly value: FlagValue;
}

/** A parsed command line. */
export interface GoFlags {
  readonly flags: readonly GivenFlag[];
  /** The first argument that is not a flag, and everything after it. */
  readonly rest: readonly string[];
  /** Whether help was requested; then nothing after that was read. */
  readonly isHelp: boolean;
}

/**
 * Splits a command line like Go's flag package: a bool has no separate value, `--` ends the flags, and so does the
 * first argument that is not a flag. Throws FlagError with Go's text.
 */
export function parseGoFlags(
  argv: readonly string[],
  kindOf: (name: string) => FlagKind | undefined,
): GoFlags {
  const flags: GivenFlag[] = [];
  let at = 0;
  while (at < argv.length) {
    const argument = argv[at] ?? "";
    if (!/^-./.test(argument)) break;
    at += 1;
    if (argument === "--") break;
    const [, name = "", hasValue, inline = ""] = /^--?([^=]*)(=)?(.*)$/s.exec(argument) ?? [];
    if (name === "" || name.startsWith("-"))
      throw new FlagError(goTexts.badFlagSyntax(argument), "usage");
    const kind = kindOf(name);
    if (kind === undefined && (name === "help" || name === "h"))
      return { flags, rest: [], isHelp: true };
    if (kind === undefined) throw new FlagError(goTexts.unknownFlag(name), "usage");
    let text = inline;
    if (!hasValue && (kind === "bool" || kind === "former")) text = "true";
    else if (!hasValue) {
      const next = argv[at];
      if (next === undefined) throw new FlagError(goTexts.flagNeedsArgument(name), "usage");
      text = next;
      at += 1;
    }
    flags.push({ name, value: readFlagValue(name, kind, text) });
  }
  return { flags, rest: argv.slice(at), isHelp: false };
}

/** Parses a flag's value. Throws FlagError with the text of Go's flag package. */
function readFlagValue(name: string, kind: FlagKind, text: string): FlagValue {
  try {
    return parseFlagValue(kind, text);
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    const say = kind === "bool" ? goTexts.invalidBooleanFlag : goTexts.invalidFlag;
    throw new FlagError(say(goQuote(text), name, error.message), "usage");
  }
}
