import type { Command, CommandLine } from "../../apps/cli/src/command-line/command-line.ts";
import type { Flags } from "../../apps/cli/src/command-line/flag.ts";
import { groupFlags } from "../../apps/cli/src/command-line/format-help.ts";
import { listCommands, topics } from "../../apps/cli/src/command-table.ts";
import { labCommands } from "../../apps/cli/src/lab/lab-commands.ts";
import { versionChoices } from "../../packages/lnd/node/src/config/lnd-release.ts";
import { codeBlock, generatedBy, splitSentences, table, toMarkdown } from "./markdown.ts";

type Line = CommandLine<Flags, unknown>;

/** A flag of one command. Its usage and its help are Markdown. */
interface FlagRow {
  readonly command: string;
  readonly name: string;
  readonly usage: string;
  readonly help: string;
}

/** Maps a command to the page that explains it. The reference links there instead of repeating it. */
const explainedIn: Readonly<Record<string, string>> = {
  link: "faults.md#links",
  timing: "../guides/timing.md",
  check: "../guides/check.md",
  generate: "../guides/proxies.md",
  drill: "../guides/drill.md",
  race: "race-programs.md",
  upgrade: "../guides/upgrade.md",
  sim: "scenario-results.md#simulate-random-faults",
};

/** Maps a flag to the section that has its details. Its row keeps only the first sentence and the default. */
const flagsExplainedIn: Readonly<Record<string, string>> = {
  "up --dir": "lab.md",
  "up --direct-payments": "payments.md#without-a-channel",
  "up --fence": "fence.md#in-a-lab",
  "up --watchdog": "watchdog.md#in-a-lab",
  "up --handover": "watchdog.md#in-a-lab",
  "up --locked": "lab.md#a-locked-wallet",
  "up --listen": "lab.md#addresses",
  "scenario --phases": "worst-cases.md#the-search",
  "scenario --compare": "../guides/real-lnd.md#compare-with-the-prediction",
  "timing --takeover": "../guides/timing.md#measure-your-takeover",
  "check --strict": "check-reports.md#exit-codes",
  "check --contract": "probe-checks.md#contracts",
  "race --ttl": "race-verdicts.md#faults",
  "race --allow-freeze-overlap": "race-verdicts.md#fencing",
  "race --backend": "race-programs.md#placeholders",
  "race --real-lnd": "race-programs.md#race-a-real-lnd",
};

/** Every flag that takes a version of lnd ends with this sentence. The page prints it once. */
const patchReleases = "You can name a patch release, such as 0.18.2.";

const conventions = `## Conventions

Drop-in programs are exempt.

- \`--json\` prints one JSON value, or one per line for events. A verdict is its \`status\`; \`timing\` prints a list, with one per node.
- The exit code is 0 for success, 1 if the operation failed (a payment, a port in use, no running lab), and 2 for bad input.
  \`pay\` exits with 1 for an invalid invoice too. See also [verdicts](troubleshooting.md#verdicts).
- Errors go to standard error. With \`--json\`, standard output also gets \`{"kind":"error","error":"…","exitCode":2}\`, unless it already has the report.
- Ctrl-C or SIGTERM ends a command within 2 s, even if nothing reads its output. \`race\` can wait 5 s for a copy that ignores SIGTERM, and \`drill\` [restores its node first](drill-checks.md#safeguards-and-limits).
- Control characters in values from etcd, files and requests are printed as escapes, except in a piped or redirected patch.
- A DURATION has a unit: \`250ms\`, \`30s\`, \`1m30s\`, \`24h\`. An AMOUNT is in satoshis, or in bitcoin as in \`0.5btc\`.
- lnd's VERSION is ${versionChoices}. ${patchReleases}`;

/** Renders docs/reference/commands.md from the tables that also parse command lines and print `--help`. */
export async function renderCommands(): Promise<string> {
  const commands = await Promise.all(
    listCommands().map(async (entry) => {
      const { line }: Command = await entry.load();
      return { ...entry, line };
    }),
  );
  const lines = commands.flatMap(({ line }) => line ?? []);
  const labLines = lines.filter(({ name }) => name in labCommands);
  const otherLines = lines.filter((line) => !labLines.includes(line));
  const dropIns = commands.filter(({ line }) => line === undefined);
  const index = Object.entries(topics).flatMap(([topic, heading]) => {
    const links = commands
      .filter((entry) => entry.topic === topic && entry.line !== undefined)
      .filter(({ name }) => !(name in labCommands))
      .map(({ name }) => `[${name}](#${name})`);
    return links.length > 0 ? [`- ${heading}: ${links.join(", ")}`] : [];
  });
  const shared = findSharedFlags(otherLines);
  return `# Commands

${generatedBy("write-reference.ts")}

\`leaderlab help COMMAND\` has more details and examples. In a project or a clone, run \`npx --no leaderlab …\`.

${index.join("\n")}
- Pay, mine, stop nodes and inject faults in a running lab: [lab commands](#lab-commands)
- Stand in for etcd, lnd, lncli or bitcoin-cli: [drop-in programs](#drop-in-programs)

${conventions}

## Lab commands

These [find your project's lab](lab.md#how-commands-find-a-lab). To name another, pass \`--dir FOLDER\` or \`--api URL\` anywhere on the line.
The kinds of \`fault\` are listed under [faults](scenario-format.md#faults).

${table(
  ["command", "what it does"],
  labLines.map((line) => toLabRow(line, labLines.flatMap(listFlagRows))),
)}

## Drop-in programs

These keep the originals' flags, output and exit codes. \`--help\` lists the flags, and [Fidelity](../fidelity.md) the differences.
\`lncli\` and \`bitcoin-cli\` find a lab too.

${table(
  ["command", "what it does"],
  dropIns.map(({ name, summary }) => [`\`${name}\``, summary]),
)}

${otherLines.map((line) => describe(line, shared.flat())).join("\n\n")}

## Shared flags

${table(["flag", "commands", "meaning"], shared.map(toSharedRow))}
`;
}

/** Lists a command's documented flags, except `--json`, which every command has. */
function listFlagRows(line: Line): readonly FlagRow[] {
  return groupFlags(line)
    .flatMap(([, rows]) => rows)
    .filter(([name]) => name !== "json")
    .map(([name, { short, placeholder, help }]) => {
      const words = [short && `-${short},`, `--${name}`, placeholder].filter(Boolean);
      const text = toMarkdown(help.replace(`: ${versionChoices}. ${patchReleases}`, "."));
      return { command: line.name, name, usage: `\`${words.join(" ")}\``, help: text };
    });
}

/** Returns the flags that several commands describe in the same words, one group per flag. */
function findSharedFlags(lines: readonly Line[]): readonly (readonly FlagRow[])[] {
  const groups = Map.groupBy(lines.flatMap(listFlagRows), ({ usage, help }) => `${usage} ${help}`);
  return [...groups.values()].filter((rows) => rows.length > 1);
}

function toSharedRow(rows: readonly FlagRow[]): readonly string[] {
  const commands = rows.map(({ command }) => command).join(", ");
  return rows.slice(0, 1).flatMap((row) => [row.usage, commands, describeFlag(row)]);
}

/** Returns the first sentence of a command's help. */
function summarize(line: Line): string {
  return splitSentences(line.about)[0] ?? "";
}

/** Describes a lab command by its first sentence, the values of its argument, and its own flags. */
function toLabRow(line: Line, labFlags: readonly FlagRow[]): readonly string[] {
  const values = line.about.match(/^(NODE|REASON) .*/gm) ?? [];
  const flags = listFlagRows(line)
    .filter(({ name }) => name !== "api" && name !== "dir")
    .map(({ usage, help }) => {
      const first = labFlags.find((row) => row.usage === usage && row.help === help)?.command;
      return `${usage}: ${first === line.name ? help : `See \`${first}\`.`}`;
    });
  const form = `${line.name} ${line.forms[0]}`.replace(" [flags]", "");
  return [
    `\`${form}\``,
    [toMarkdown([summarize(line), ...values].join(" ")), ...flags].join("<br>"),
  ];
}

function describe(line: Line, sharedFlags: readonly FlagRow[]): string {
  const shared = sharedFlags.filter(({ command }) => command === line.name);
  const own = listFlagRows(line)
    .filter((row) => !shared.some(({ name }) => name === row.name))
    .map((row) => [row.usage, describeFlag(row)]);
  const sharedNames = shared.map(({ name }) => `\`--${name}\``).join(", ");
  const page = explainedIn[line.name];
  const takesOnlyFlags = line.forms.every((form) => form === "[flags]");
  const usage = line.forms.map((form) => `leaderlab ${line.name} ${form}`);
  return [
    `## ${line.name}`,
    ...(takesOnlyFlags ? [] : [codeBlock(usage)]),
    ...(page ? [`${toMarkdown(summarize(line))} [Read more](${page}).`] : paragraphs(line.about)),
    ...(own.length > 0 ? [table(["flag", "meaning"], own)] : []),
    ...(shared.length > 0 ? [`[Shared flags](#shared-flags): ${sharedNames}.`] : []),
    // The manual has one table of exit codes, to which the conventions link.
    ...paragraphs((line.notes ?? "").replace(/ ?Exit code.*/, "")),
  ].join("\n\n");
}

function describeFlag({ command, name, help }: FlagRow): string {
  const section = flagsExplainedIn[`${command} --${name}`];
  if (section === undefined) return help;
  const [first, ...rest] = splitSentences(help);
  const defaults = rest.filter((sentence) => sentence.startsWith("Default: "));
  return [first, ...defaults, `[Details](${section}).`].join(" ");
}

/**
 * Converts a help text to Markdown blocks. Each line is a paragraph, and indented lines are
 * preformatted.
 */
function paragraphs(text: string): readonly string[] {
  const blocks = text.match(/(?:^ .*\n?)+|^.+/gm) ?? [];
  return blocks.map((block) => (block.startsWith(" ") ? codeBlock([block]) : toMarkdown(block)));
}
