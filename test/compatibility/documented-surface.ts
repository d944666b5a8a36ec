import type { Command } from "../../apps/cli/src/command-line/command-line.ts";
import { listCommands } from "../../apps/cli/src/command-table.ts";
import { runAt } from "../../apps/cli/src/testing/fake-terminal.ts";
import { describeApi } from "../../packages/lab/core/src/api/openapi/describe-api.ts";
import { readSnapshot } from "./published-names.ts";

/** The names that a release documents. */
export interface Surface {
  /** The values of each entry point. */
  readonly exports: Readonly<Record<string, readonly string[]>>;
  readonly commands: Readonly<Record<string, CommandSurface>>;
  /** The routes of the HTTP API, such as `GET /api/time`. */
  readonly routes: readonly string[];
}

interface CommandSurface {
  readonly flags: readonly string[];
  /** The words that select what the command does, such as `scenario`'s `run` or a kind of fault. */
  readonly subcommands?: readonly string[];
}

/** The file that has the surface of the latest release. */
export const surfacePath = "test/data/documented-surface.json";

/** Matches the subcommands that a command lists in its help, and not in its usage lines. */
const subcommandRows: Readonly<Record<string, RegExp>> = {
  fault: /(?<=^Kinds:$.*^ {2})\w+/gms,
  lncli: /(?<=^COMMANDS:$.*^ {3,5})[a-z]+(?: [a-z]+)*(?=(?:, h)? {2})/gms,
};

/** Reads today's surface from `entry-points.txt`, each command's help and the OpenAPI document. */
export async function readSurface(): Promise<Surface> {
  const exports: Record<string, string[]> = {};
  for (const { module, name, kind } of readSnapshot()) {
    if (kind === "value") exports[module] = [...(exports[module] ?? []), name];
  }
  const commands: Record<string, CommandSurface> = {};
  for (const { name, load } of listCommands())
    commands[name] = await readCommand(name, await load());
  const routes = Object.entries(describeApi().paths).flatMap(([path, operations]) =>
    Object.keys(operations).map((method) => `${method.toUpperCase()} ${path}`),
  );
  return { exports, commands, routes };
}

/** Lists each name of a surface with its context, such as `leaderlab up --dir`. */
export function listNames({ exports, commands, routes }: Surface): readonly string[] {
  return [
    ...Object.entries(exports).flatMap(([module, names]) =>
      names.map((name) => `import { ${name} } from "${module}"`),
    ),
    ...Object.entries(commands).flatMap(([command, { flags, subcommands = [] }]) => [
      `leaderlab ${command}`,
      ...[...flags, ...subcommands].map((word) => `leaderlab ${command} ${word}`),
    ]),
    // A client never sends the name of a path parameter.
    ...routes.map((route) => route.replace(/\{\w+\}/g, "{}")),
  ];
}

async function readCommand(name: string, { line }: Command): Promise<CommandSurface> {
  const argv = name === "lnd" ? [name, "--help"] : ["help", name];
  const { seen: help } = await runAt(argv);
  // In a usage line, subcommands are the lowercase words before the first flag.
  const usageWords = line?.forms
    .map((form) => form.replace(/(--|\[[a-z ]*flags).*/, ""))
    .join(" ")
    .match(/(?<=^|[ [|])[a-z]+\b/g);
  const rows = subcommandRows[name];
  const subcommands = rows ? help.match(rows) : usageWords;
  return { flags: findFlags(help), ...(subcommands && { subcommands: [...new Set(subcommands)] }) };
}

/** Returns the flags in a help's usage lines and left column. A mention in its prose does not count. */
function findFlags(help: string): readonly string[] {
  const definitions =
    help.match(
      /^(?: {1,8}-|(?:Usage:)? +leaderlab .*\[| {2}leaderlab etcd | {2}\w+ \[?--\S+ …).*/gm,
    ) ?? [];
  const flags = definitions.flatMap((definition) => {
    const [leftColumn = ""] = definition.trim().split(/ {2,}/);
    return leftColumn.match(/(?<=^|[ [|(])--?[A-Za-z](?:[\w.-]*\w)?/g) ?? [];
  });
  return [...new Set(flags)].sort();
}
