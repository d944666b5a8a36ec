import { parseArgs } from "node:util";
import type { Ending, Terminal } from "../terminal/terminal.ts";
import type { Flag, Flags, FlagValues } from "./flag.ts";
import { findSimilarWord } from "./suggestion.ts";
import { InputError, UsageError, withUsage } from "./usage-error.ts";

/** What a command accepts: parsing, `--help`, completion and error messages all come from this. */
export interface CommandLine<Known extends Flags, Options> {
  /** As in `leaderlab NAME`. */
  readonly name: string;
  /** Its arguments, one text for each form: `[flags] FILE ...`. */
  readonly forms: readonly string[];
  /** What it does, as paragraphs. */
  readonly about: string;
  readonly flags: Known;
  /** What people type after the name. */
  readonly examples: readonly string[];
  /** Further paragraphs after the flags, such as the exit codes. */
  readonly notes?: string;
  /** Whether it takes arguments besides flags; default false. */
  readonly hasWords?: boolean;
  /** Combines the values. Throws a UsageError when they do not fit together. */
  read(values: FlagValues<Known>, words: readonly string[]): Options;
}

/** A command of `leaderlab`, for the arguments after its name. */
export interface Command {
  (argv: readonly string[], terminal: Terminal): Promise<Ending>;
  /** Undefined for commands with the flags of another program. */
  readonly line?: CommandLine<Flags, unknown>;
}

/** A command that runs with its options. Bad usage is reported in a few lines, and exits with 2. */
export function defineCommand<Known extends Flags, Options>(
  line: CommandLine<Known, Options>,
  run: (options: Options, terminal: Terminal) => Ending | Promise<Ending>,
): Command {
  const command = async (argv: readonly string[], terminal: Terminal): Promise<Ending> => {
    try {
      const options = readCommandLine(line, argv);
      if (options !== "help") return await run(options, terminal);
      terminal.out(formatHelp(line));
      return { code: 0 };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      terminal.err(`leaderlab ${line.name}: ${withUsage(error, usageOf(line))}`);
      return { code: 2 };
    }
  };
  return Object.assign(command, { line: line as unknown as CommandLine<Flags, unknown> });
}

/** The options on a command line; "help" when it asks for that. Throws UsageError. */
export function readCommandLine<Known extends Flags, Options>(
  { name: command, flags, hasWords = false, read }: CommandLine<Known, Options>,
  argv: readonly string[],
): Options | "help" {
  refuseMistypedFlag(command, flags, argv);
  const { values, words } = parse(flags, argv, hasWords);
  if (values.get("help") !== undefined) return "help";
  const entries = Object.entries(flags).map(([name, flag]) => {
    return [name, flag.read(values.get(name) ?? [], name)] as const;
  });
  return read(Object.fromEntries(entries) as FlagValues<Known>, words);
}

/** Throws an InputError that names the flag that was probably meant. */
function refuseMistypedFlag(command: string, flags: Flags, argv: readonly string[]): void {
  const names = [...Object.keys(flags), "help"];
  const letters = Object.values(flags).map(({ short }) => short);
  for (const text of argv) {
    if (text === "--") return;
    const [, dashes, name = "", letter] = /^(--?)(([^-=])[^=]+)/.exec(text) ?? [];
    // `-oFILE` is a letter with its value.
    if (dashes === undefined || (dashes === "-" && letters.includes(letter))) continue;
    if (dashes === "--" && names.includes(name)) continue;
    const meant = findSimilarWord(name, names);
    if (meant === undefined) continue;
    const advice = `\`leaderlab ${command} --help\` lists all flags`;
    throw new InputError(`there is no flag ${dashes}${name}; did you mean --${meant}? ${advice}`);
  }
}

function parse(flags: Flags, argv: readonly string[], allowPositionals: boolean) {
  const rows = Object.entries(flags).map(([name, { placeholder, short }]) => {
    const type = placeholder === undefined ? ("boolean" as const) : ("string" as const);
    return [name, { type, multiple: true, ...(short !== undefined && { short }) }] as const;
  });
  const help = { type: "boolean", multiple: true, short: "h" } as const;
  const options = { ...Object.fromEntries(rows), help };
  try {
    const parsed = parseArgs({ args: [...argv], options, strict: true, allowPositionals });
    const values = Object.entries(parsed.values).map(([name, given]) => {
      return [name, [given ?? []].flat().map(String)] as const;
    });
    return { values: new Map(values), words: parsed.positionals };
  } catch (error) {
    const { message } = error as Error;
    // Node explains how an argument can begin with a dash, which hardly anybody wants.
    throw new UsageError(message.replace(/\. To specify a positional argument .*$/s, ""));
  }
}

const lineWidth = 100;
/** The column of the flags' descriptions; a longer flag has its description below. */
const textColumn = 21;

type AnyCommandLine = Pick<CommandLine<Flags, never>, "name" | "forms">;

function formsOf({ name, forms }: AnyCommandLine): string {
  return forms
    .map((form, index) =>
      `${index === 0 ? "Usage:" : "      "} leaderlab ${name} ${form}`.trimEnd(),
    )
    .join("\n");
}

/** What follows an error in a command line. */
function usageOf(line: AnyCommandLine): string {
  return `${formsOf(line)}\n\`leaderlab ${line.name} --help\` explains the flags.\n`;
}

/** The output of `--help`. */
export function formatHelp<Known extends Flags, Options>(
  line: CommandLine<Known, Options>,
): string {
  const { name, about, flags, examples, notes } = line;
  const parts = [
    formsOf(line),
    wrap(about, 0),
    [
      // A flag without a text is explained in `about`.
      ...Object.entries(flags).flatMap((row) => (row[1].help === "" ? [] : [flagLines(...row)])),
      "  -h, --help",
    ].join("\n"),
    ["Examples:", ...examples.map((text) => `  leaderlab ${name} ${text}`.trimEnd())].join("\n"),
    ...(notes === undefined ? [] : [wrap(notes, 0)]),
  ];
  return `${parts.join("\n\n")}\n`;
}

function flagLines(name: string, { placeholder, short, help }: Flag): string {
  const names = short === undefined ? `--${name}` : `-${short}, --${name}`;
  const head = `  ${placeholder === undefined ? names : `${names} ${placeholder}`}`;
  const text = wrap(help, textColumn);
  return head.length + 2 > textColumn
    ? `${head}\n${" ".repeat(textColumn)}${text}`
    : `${head.padEnd(textColumn)}${text}`;
}

/** Paragraphs of a text, each wrapped; an indented line stays as it is. */
function wrap(text: string, indent: number): string {
  const margin = `\n${" ".repeat(indent)}`;
  return text
    .split("\n")
    .map((line) => {
      if (line.startsWith(" ")) return line;
      const lines = [""];
      for (const word of line.split(" ")) {
        const last = lines.at(-1) ?? "";
        if (last !== "" && indent + last.length + 1 + word.length > lineWidth) lines.push(word);
        else lines[lines.length - 1] = last === "" ? word : `${last} ${word}`;
      }
      return lines.join(margin);
    })
    .join(margin);
}
