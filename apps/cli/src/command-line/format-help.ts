import { program } from "@leaderlab/text";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { type Flag, type Flags, toggle } from "./flag.ts";

/** The width of all help texts, in columns. */
const helpWidth = 80;
/** The column where flag descriptions start. A longer flag gets its description on the next line. */
const textColumn = 23;

/** The parts of a command's definition that `--help` shows. */
export interface CommandHelp<FlagSet extends Flags = Flags> {
  /** The command's name, as in `leaderlab NAME`. */
  readonly name: string;
  /** The usage lines without the command's name, such as `[flags] FILE ...`. */
  readonly forms: readonly string[];
  /** The description, as paragraphs. */
  readonly about: string;
  readonly flags: FlagSet;
  /** Flag names by task, with the everyday ones first. Flags without a group are listed last. */
  readonly groups?: { readonly [heading: string]: readonly string[] };
  /** Example arguments, without the command's name. */
  readonly examples: readonly string[];
  /** Text to print at the end, such as the exit codes. */
  readonly notes?: string | undefined;
}

/** Formats the output of `--help`. */
export function formatHelp(line: CommandHelp): string {
  const { name, about, flags, examples, notes } = line;
  const commands = examples.map((text) => wrapCommand(`  leaderlab ${name} ${text}`, 6));
  const groups = groupFlags({ ...line, flags: { ...flags, help: toggle("Show this help.", "h") } });
  const sections = [
    formatUsageLines(line),
    wrapColumns(about, helpWidth),
    ["Examples:", ...commands].join("\n"),
    ...groups.map(([heading, rows]) => [`${heading}:`, ...rows.map(formatFlag)].join("\n")),
    ...(notes === undefined ? [] : [wrapColumns(notes, helpWidth)]),
  ];
  return `${sections.join("\n\n")}\n`;
}

/** Formats the short usage text that follows a usage error. */
export function formatShortUsage(line: CommandHelp): string {
  return `${formatUsageLines(line)}\n\`${program} ${line.name} --help\` explains the flags.\n`;
}

type NamedFlag = readonly [name: string, flag: Flag];

/** Returns the documented flags under their headings. A flag with empty help is left to the notes. */
export function groupFlags({ flags, groups = {} }: CommandHelp): [string, NamedFlag[]][] {
  const rows = Object.entries(flags).filter(([, { help }]) => help !== "");
  const grouped = Object.values(groups).flat();
  const others = rows.map(([name]) => name).filter((name) => !grouped.includes(name));
  const all = { ...groups, [grouped.length === 0 ? "Flags" : "Other flags"]: others };
  return Object.entries(all).map(([heading, names]) => [
    heading,
    names.flatMap((name) => rows.filter((row) => row[0] === name)),
  ]);
}

function formatUsageLines({ name, forms }: CommandHelp): string {
  return forms
    .map((form, index) => `${index === 0 ? "Usage:" : "      "} leaderlab ${name} ${form}`)
    .map((text) => wrapCommand(text, 11))
    .join("\n");
}

/** Breaks a long command before a flag, with a backslash, so that it can still be pasted. */
function wrapCommand(command: string, indent: number): string {
  if (command.length <= helpWidth) return command.trimEnd();
  const end = [...command.matchAll(/'[^']*'|(?<=\S) (?=\[?--)/g)].findLast(
    ({ 0: match, index }) => match === " " && index + 2 <= helpWidth,
  )?.index;
  if (end === undefined) return command;
  const rest = " ".repeat(indent) + command.slice(end + 1);
  return `${command.slice(0, end)} \\\n${wrapCommand(rest, indent)}`;
}

function formatFlag([name, { placeholder, short, help }]: NamedFlag): string {
  const head = `  ${[short && `-${short},`, `--${name}`, placeholder].filter(Boolean).join(" ")}`;
  const text = wrapColumns(help, helpWidth - textColumn).replace(/^/gm, " ".repeat(textColumn));
  return head.length + 2 > textColumn ? `${head}\n${text}` : head + text.slice(head.length);
}
