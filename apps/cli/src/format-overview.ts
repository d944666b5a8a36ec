import { helpWidth } from "./command-line/format-help.ts";
import { helpSections, listCommands } from "./command-table.ts";
import { wrapColumns } from "./terminal/wrap-columns.ts";

/** The column where the commands of a topic start. */
const commandColumn = 28;

/** Formats the output of `leaderlab --help`. */
export function formatOverview(): string {
  const commands = listCommands();
  const sections = Object.entries(helpSections).map(([heading, topics]) => {
    const lines = Object.entries(topics).map(([topic, label]) => {
      const names = commands.filter((entry) => entry.topic === topic).map(({ name }) => name);
      return wrapColumns(`  ${label}`.padEnd(commandColumn) + names.join(", "), helpWidth);
    });
    return [heading, ...lines].join("\n");
  });
  return `Usage: leaderlab <command> [flags]

${sections.join("\n\n")}

Start with \`leaderlab up\`. \`leaderlab help <command>\` shows a command's flags.
`;
}
