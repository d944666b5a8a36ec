import { formatGoDuration } from "@leaderlab/golang";
import type { Command } from "./core/command.ts";
import type { Flag } from "./core/flag.ts";

/** The first line of the help. */
const title = "lncli - command-line client for a simulated or real lnd";
const helpUsage = "Shows a list of commands or help for one command";

export interface AppHelpOptions {
  readonly version: string;
  readonly commands: readonly Command[];
  readonly flags: readonly Flag[];
}

/** Renders `lncli --help`. The layout mirrors urfave/cli v1, but the wording is our own. */
export function appHelp({ version, commands, flags }: AppHelpOptions): string {
  const categories = [...new Set(commands.flatMap(({ category }) => category ?? []))].sort();
  const withoutCategory = commands.filter(({ category }) => category === undefined);
  const rows = (group: readonly Command[]) =>
    group.map(({ name, usage }) => [name, usage] as const);
  return [
    `NAME:\n   ${title}`,
    "USAGE:\n   lncli [global options] command [command options] [arguments...]",
    `VERSION:\n   ${version}`,
    ["COMMANDS:", ...columns([...rows(withoutCategory), ["help, h", helpUsage]], "   ")].join("\n"),
    ...categories.map((name) => {
      const inCategory = commands.filter(({ category }) => category === name);
      return [`   ${name}:`, ...columns(rows(inCategory), "     ")].join("\n");
    }),
    `${["GLOBAL OPTIONS:", ...flagLines(flags)].join("\n")}\n`,
  ].join("\n\n");
}

/** Renders `lncli help COMMAND`. */
export function commandHelp(command: Command): string {
  const { name, usage, category, description, argsUsage = "[arguments...]", flags = [] } = command;
  const parts = [
    `NAME:\n   lncli ${name} - ${usage}`,
    `USAGE:\n   lncli ${name}${flags.length > 0 ? " [command options]" : ""} ${argsUsage}`,
  ];
  if (category !== undefined) parts.push(`CATEGORY:\n   ${category}`);
  if (description !== undefined) {
    const lines = description.map((line) => (line === "" ? "" : `  ${line}`));
    parts.push(["DESCRIPTION:", "   ", ...lines, "  "].join("\n"));
  }
  if (flags.length > 0) parts.push(["OPTIONS:", ...flagLines(flags), "   "].join("\n"));
  return `${parts.join("\n\n")}\n`;
}

/** Renders the help of a group of subcommands, such as `lncli wallet`. */
export function groupHelp(group: string, members: readonly Command[]): string {
  const rows = members.map(({ name, usage }) => [name.slice(group.length + 1), usage] as const);
  return [
    `NAME:\n   lncli ${group}`,
    `USAGE:\n   lncli ${group} command [command options] [arguments...]`,
    `${["COMMANDS:", ...columns(rows, "   ")].join("\n")}\n`,
  ].join("\n\n");
}

/** The output of `lncli help help`, in which the real lncli omits its own name. */
export const helpCommandHelp = `NAME:\n    - ${helpUsage}\n\nUSAGE:\n    [command]\n`;

function flagLines(flags: readonly Flag[]): readonly string[] {
  const visible = flags.filter(({ isHidden }) => isHidden !== true);
  return columns(
    visible.map((flag) => [flagNames(flag), flagUsage(flag)] as const),
    "   ",
  );
}

function flagNames({ names, kind }: Flag): string {
  const value = kind === "boolean" ? "" : " value";
  return names.map((name) => `${name.length === 1 ? "-" : "--"}${name}${value}`).join(", ");
}

function flagUsage({ usage, kind, defaultValue, variable }: Flag): string {
  const defaultText = formatDefault(kind, defaultValue);
  const defaultSuffix = defaultText === "" ? "" : ` (default: ${defaultText})`;
  return `${usage}${defaultSuffix}${variable === undefined ? "" : ` [$${variable}]`}`;
}

/** Formats a flag's default. Numbers and durations are shown even if they are 0. */
function formatDefault(kind: Flag["kind"], defaultValue: Flag["defaultValue"]): string {
  if (kind === "integer" || kind === "unsigned" || kind === "float")
    return String(defaultValue ?? 0);
  if (kind === "duration") return formatGoDuration(BigInt(defaultValue ?? 0));
  return defaultValue === undefined ? "" : `"${defaultValue}"`;
}

/**
 * Aligns two columns, with two spaces after the widest cell of the first. Mirrors: Go
 * text/tabwriter.
 */
function columns(rows: readonly (readonly [string, string])[], indent: string): readonly string[] {
  const width = Math.max(...rows.map(([left]) => left.length)) + 2;
  return rows.map(([left, right]) => `${indent}${left.padEnd(width)}${right}`);
}
