import { parseArgs } from "node:util";
import { InputError, UsageError } from "@leaderlab/options";
import { formatInput, program } from "@leaderlab/text";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import type { Flags, FlagValues } from "./flag.ts";
import { type CommandHelp, formatHelp, formatShortUsage } from "./format-help.ts";
import { findSimilarWord } from "./suggestion.ts";
import { toCommandError } from "./usage-error.ts";

/**
 * Defines a command's arguments. Parsing, `--help`, shell completion and usage errors are all
 * derived from it.
 */
export interface CommandLine<FlagSet extends Flags, Options> extends CommandHelp<FlagSet> {
  /** Whether the command accepts positional arguments. Defaults to false. */
  readonly allowPositionals?: boolean;
  /** Builds the options from the parsed values. Throws a UsageError if they conflict. */
  read(values: FlagValues<FlagSet>, positionals: readonly string[], given: GivenFlags): Options;
}

/** The flags that appear on a command line, with their unparsed values. */
export type GivenFlags = ReadonlyMap<string, readonly string[]>;

/** A `leaderlab` command. It receives the arguments that follow its name. */
export interface Command {
  (argv: readonly string[], terminal: Terminal): Promise<ExitStatus>;
  /** Undefined for commands that imitate another program's flags. */
  readonly line?: CommandLine<Flags, unknown>;
}

/** Creates a command that parses its arguments and calls `run`. It rejects with a CommandError. */
export function defineCommand<FlagSet extends Flags, Options>(
  line: CommandLine<FlagSet, Options>,
  run: (options: Options, terminal: Terminal) => ExitStatus | Promise<ExitStatus>,
): Command {
  const command = async (argv: readonly string[], terminal: Terminal): Promise<ExitStatus> => {
    try {
      const options = readCommandLine(line, argv);
      if (options !== "help") return await run(options, terminal);
      terminal.out(formatHelp(line));
      return { code: 0 };
    } catch (error) {
      if (error instanceof UsageError && !(error instanceof InputError)) {
        error.usage = formatShortUsage(line);
      }
      throw toCommandError(error);
    }
  };
  return Object.assign(command, { line: line as unknown as CommandLine<Flags, unknown> });
}

/** Parses the arguments into options, or returns "help" for `--help`. Throws a UsageError. */
export function readCommandLine<FlagSet extends Flags, Options>(
  line: CommandLine<FlagSet, Options>,
  argv: readonly string[],
): Options | "help" {
  const { flags, allowPositionals = false } = line;
  rejectMistypedFlag(line, argv);
  const { values, positionals } = parse(flags, argv, allowPositionals);
  return values.has("help") ? "help" : readFlagValues(line, values, positionals);
}

/** Builds the options from flags that are already split by name. Throws a UsageError. */
export function readFlagValues<FlagSet extends Flags, Options>(
  { flags, read }: CommandLine<FlagSet, Options>,
  values: GivenFlags,
  positionals: readonly string[] = [],
): Options {
  try {
    const entries = Object.entries(flags).map(([name, flag]) => {
      return [name, flag.read(values.get(name) ?? [], name)] as const;
    });
    return read(Object.fromEntries(entries) as FlagValues<FlagSet>, positionals, values);
  } catch (error) {
    throw toCommandError(error, UsageError);
  }
}

/** Throws a UsageError with a suggestion if an unknown flag resembles a flag or an argument. */
function rejectMistypedFlag(
  { name: command, flags, forms }: Pick<CommandLine<Flags, never>, "name" | "flags" | "forms">,
  argv: readonly string[],
): void {
  // The words of the usage lines, apart from flags and their values.
  const positionals = forms.flatMap(
    (form) => form.replace(/--\S+ \w+/g, "").match(/[A-Z]{2,}/g) ?? [],
  );
  const names = [...Object.keys(flags), "help"];
  const shortNames = Object.values(flags).map(({ short }) => short);
  for (const text of argv) {
    if (text === "--") return;
    const [, dashes, name = "", letter] = /^(--?)(([^-=])[^=\s]+)/.exec(text) ?? [];
    // `-oFILE` is a short flag with its value attached.
    if (dashes === undefined || (dashes === "-" && shortNames.includes(letter))) continue;
    if (dashes === "--" && names.includes(name)) continue;
    const suggestion = findSimilarWord(name, names);
    if (suggestion === undefined && positionals.includes(name.toUpperCase())) {
      throw new UsageError(`${name.toUpperCase()} is an argument; leave out ${dashes}${name}`);
    }
    if (suggestion === undefined) continue;
    const advice = `\`${program} ${command} --help\` lists all flags`;
    throw new InputError(
      `unknown flag ${formatInput(dashes + name)}; did you mean --${suggestion}? ${advice}`,
    );
  }
}

/** Adds the flag's usage to Node's missing-value error. Other messages are returned unchanged. */
function explainValueError(message: string, flags: Flags): string {
  const [, name = ""] = /--([\w-]+) <value>' argument missing/.exec(message) ?? [];
  const flag = flags[name];
  return flag
    ? `--${name} needs a value, as in --${name} ${flag.placeholder}: ${flag.help}`
    : message;
}

function parse(flags: Flags, argv: readonly string[], allowPositionals: boolean) {
  const rows = Object.entries(flags).map(([name, { placeholder, short }]) => {
    const type = placeholder === undefined ? ("boolean" as const) : ("string" as const);
    return [name, { type, ...(short !== undefined && { short }) }] as const;
  });
  const options = { ...Object.fromEntries(rows), help: { type: "boolean", short: "h" } as const };
  const config = { args: [...argv], options, allowPositionals, tokens: true } as const;
  try {
    const { tokens, positionals } = parseArgs(config);
    const values = new Map<string, readonly string[]>();
    for (const token of tokens) {
      if (token.kind !== "option") continue;
      values.set(token.name, [...(values.get(token.name) ?? []), token.value ?? "true"]);
    }
    return { values, positionals };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    // Node's other messages quote the argument, which may be a password that was split off its flag.
    if (code === "ERR_PARSE_ARGS_INVALID_OPTION_VALUE")
      throw new UsageError(explainValueError(message, flags));
    for (const token of parseArgs({ ...config, strict: false, allowPositionals: true }).tokens) {
      const position = `argument ${token.index + 1}`;
      if (token.kind === "positional" && !allowPositionals) {
        throw new UsageError(`${position} is unexpected: this command takes only flags`);
      }
      if (token.kind === "option" && !Object.hasOwn(options, token.name)) {
        throw new UsageError(`Unknown option '${formatInput(token.rawName)}'`);
      }
    }
    throw error;
  }
}
