import type { Command } from "../../apps/cli/src/command-line/command-line.ts";
import { formatHelp } from "../../apps/cli/src/command-line/format-help.ts";
import { listCommands, topics } from "../../apps/cli/src/command-table.ts";
import { appCommands } from "../../apps/cli/src/format-overview.ts";
import { versionChoices } from "../../packages/lnd/node/src/config/lnd-release.ts";
import { bulletList, codeBlock, codeList, generatedBy, toMarkdown } from "./markdown.ts";

/** Renders docs/reference/commands.md from the table that also prints `leaderlab help`. */
export function renderCommands(): string {
  const entries = listCommands();
  const everyday = appCommands.flatMap((name) => entries.filter((entry) => entry.name === name));
  const groups = Object.entries(topics).flatMap(([topic, heading]) => {
    const group = entries.filter((entry) => entry.topic === topic && !everyday.includes(entry));
    return group.length === 0 ? [] : `**${heading}:** ${codeList(group.map(({ name }) => name))}`;
  });
  return `# Commands

${generatedBy("write-reference.ts")}

Run a command as \`npx --no leaderlab COMMAND\`. \`leaderlab help COMMAND\` shows its flags, their defaults and examples.
Commands that act on a lab [find your project's lab](lab.md#how-commands-find-a-lab) by themselves.

## Develop an app

${bulletList(everyday.map(({ name, summary }) => `\`${name}\`: ${toMarkdown(summary)}`))}

## Other commands

\`leaderlab help --all\` says what each of these does.

${bulletList(groups)}

## Conventions

\`lnd\`, \`etcd\`, \`lncli\` and \`bitcoin-cli\` keep the flags, output and exit codes of the real programs. All other commands follow these rules:

- \`--json\` prints one JSON value, or one per line for events. A verdict is in the field \`status\`. \`timing\` prints a list, with one entry per node.
- The exit code is 0 for success, 1 if the operation failed, and 2 for bad input. It is 77 if [a lab on real lnd](../guides/real-lab.md) cannot do what was asked. \`pay\` exits with 1 for an invalid invoice too. Commands that judge something have [verdicts](troubleshooting.md#verdicts).
- Errors go to standard error. With \`--json\`, standard output also gets \`{"kind":"error","error":"…","exitCode":2}\`, unless it already has the report.
- Ctrl-C or SIGTERM ends a command within 2 s. \`race\` can wait 5 s for your program, and \`drill\` restores its node first.
- Control characters in values from etcd, files and requests are printed as escapes, except in a piped or redirected patch.
- A duration has a unit, as in \`250ms\` or \`1m30s\`. An amount is in satoshis, or in bitcoin as in \`0.5btc\`.
- A version of lnd is ${versionChoices}. A minor version, such as 0.21, means its latest patch.
`;
}

/** Renders the help of every command. The site appends it to the page, for readers without leaderlab. */
export async function renderCommandHelp(): Promise<string> {
  const sections = await Promise.all(
    listCommands().map(async ({ name, load }) => {
      const { line }: Command = await load();
      if (line === undefined) return [];
      return [`### leaderlab ${name}\n\n${codeBlock([formatHelp(line)])}`];
    }),
  );
  return `## Flags\n\n${sections.flat().join("\n\n")}\n`;
}
