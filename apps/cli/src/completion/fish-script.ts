import type { Flag } from "../command-line/flag.ts";
import type { CompletionEntry } from "./completion-entry.ts";

/** Generates a fish completion script for commands, flags and flag values, with descriptions. */
export function fishScript(commands: readonly CompletionEntry[]): string {
  const lines = commands.flatMap(({ name, summary, flags }) => [
    `complete -c leaderlab -n __fish_use_subcommand -f -a ${name}${describe(summary)}`,
    ...Object.entries(flags ?? {}).map((row) => flagLine(name, ...row)),
  ]);
  return `${lines.join("\n")}\n`;
}

function flagLine(
  command: string,
  name: string,
  { placeholder, short, choices, help }: Flag,
): string {
  const words = [
    `complete -c leaderlab -n '__fish_seen_subcommand_from ${command}' -l ${name}`,
    ...(short === undefined ? [] : [`-s ${short}`]),
  ];
  // -x restricts the value to the listed choices. -r requires a value, which may be a file.
  if (choices !== undefined) words.push(`-x -a '${choices.join(" ")}'`);
  else if (placeholder !== undefined) words.push("-r");
  return `${words.join(" ")}${describe(help)}`;
}

/** Returns fish's `-d` option with the first sentence of the text. */
function describe(text = ""): string {
  const [first = ""] = text.split(/(?<=[^.]\.)\s/);
  return first === "" ? "" : ` -d '${first.replaceAll(/['\\]/g, "\\$&")}'`;
}
