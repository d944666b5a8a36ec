import { program } from "@leaderlab/text";
import { type commands, findCommand, listCommands, topics } from "./command-table.ts";

type CommandName = keyof typeof commands;

/** The commands that an app developer needs. The help and the manual list them first. */
export const appCommands: readonly CommandName[] = [
  "up",
  "status",
  "lncli",
  "pay",
  "create-invoice",
  "mine",
  "kill",
  "down",
];

/** The commands that a new user needs first, for each of the three uses. */
const commonCommands: { readonly [heading: string]: readonly CommandName[] } = {
  "Develop an app": appCommands,
  "Learn how a cluster fails": ["scenario", "fault"],
  "Check probes and proxies": ["check", "generate"],
};

const usage = "Usage: leaderlab <command> [flags]";

/** Formats the output of `leaderlab --help`. */
export function formatOverview(): string {
  return `leaderlab runs a simulated lnd, alone or as a cluster, that fails on demand.

${usage}

Examples
  ${program} up --dir .lab           # Start a funded node.
  ${program} scenario killed-leader  # Watch a standby take over.
  ${program} check ./my-chart        # Check probes and proxies.

${formatSections(Object.entries(commonCommands))}

\`leaderlab help --all\` describes every command.
\`leaderlab help <command>\` shows a command's flags.
`;
}

/** Formats the output of `leaderlab help --all`. */
export function formatAllCommands(): string {
  const sections = Object.entries(topics).map(([topic, heading]): Section => {
    const entries = listCommands().filter((entry) => entry.topic === topic);
    return [heading, entries.map(({ name }) => name)];
  });
  return `${usage}

${formatSections(sections)}

\`leaderlab help <command>\` shows a command's flags.
`;
}

type Section = readonly [heading: string, names: readonly string[]];

function formatSections(sections: readonly Section[]): string {
  const width = Math.max(...sections.flatMap(([, names]) => names.map(({ length }) => length)));
  const formatRow = (name: string) => `  ${name.padEnd(width)}  ${findCommand(name)?.summary}`;
  return sections
    .map(([heading, names]) => [heading, ...names.map(formatRow)].join("\n"))
    .join("\n\n");
}
