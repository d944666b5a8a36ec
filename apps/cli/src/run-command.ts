import { InputError } from "@leaderlab/options";
import { program, quoteInput } from "@leaderlab/text";
import { findCommand, listCommands } from "./command-table.ts";
import { formatAllCommands, formatOverview } from "./format-overview.ts";
import { reportError } from "./report-error.ts";
import { createEscapingTerminal } from "./terminal/escaping-terminal.ts";
import { createMaskingTerminal } from "./terminal/masking-terminal.ts";
import type { ExitStatus, Terminal } from "./terminal/terminal.ts";

/** A command line, split at the command's name. */
export interface Invocation {
  readonly name: string | undefined;
  readonly args: readonly string[];
  /** Whether errors are printed as JSON. This is known even if the arguments are invalid. */
  readonly isJson: boolean;
  /** The exit code if the command cannot run: 2 where 1 is a verdict, and otherwise 1. */
  readonly failureCode: number;
}

/** Finds the command's name. `--dir`, `--api` and `--json` may come before it. */
export function parseInvocation(argv: readonly string[]): Invocation {
  let index = 0;
  while (/^--(json$|(dir|api)(=|$))/.test(argv[index] ?? "")) {
    index += /^--(dir|api)$/.test(argv[index] ?? "") ? 2 : 1;
  }
  const name = argv[index];
  const args = [...argv.slice(0, index), ...argv.slice(index + 1)];
  const entry = findCommand(name);
  const ownArgs = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  const isJson = entry?.topic !== "dropIn" && ownArgs.includes("--json");
  const hasVerdict = entry?.hasVerdict || ownArgs.some((arg) => arg === entry?.verdictFlag);
  return { name, args, isJson, failureCode: hasVerdict ? 2 : 1 };
}

/** Runs the command that `argv` names, and prints the error if it throws one. */
export async function runCommand(
  argv: readonly string[],
  rawTerminal: Terminal,
): Promise<ExitStatus> {
  const invocation = parseInvocation(argv);
  const { name, args, isJson } = invocation;
  const entry = findCommand(name);
  // A patch must reach `patch` unescaped, whatever the file contains.
  const isPatch = name === "fix" && !isJson && rawTerminal.isStdoutTty !== true;
  const isClient = name === "lncli" || name === "bitcoin-cli";
  const escaping = createEscapingTerminal(rawTerminal, { rawStdout: isPatch || isClient });
  const terminal = createMaskingTerminal(escaping, argv, { rawStdout: isClient });
  if (name === "--version" || name === "-V" || name === "-v") {
    return runCommand(args.includes("--json") ? ["version", "--json"] : ["version"], rawTerminal);
  }
  const subject = name === "help" ? parseInvocation(args).name : undefined;
  if (subject !== undefined && subject !== "--all")
    return runCommand([subject, "--help"], rawTerminal);
  if (name === "--help" || name === "-h" || name === "help") {
    terminal.out(args.includes("--all") ? formatAllCommands() : formatOverview());
    return { code: 0 };
  }
  try {
    if (entry === undefined) return await rejectUnknownCommand(name, terminal);
    return await (await entry.load())(args, terminal);
  } catch (error) {
    return reportError(error, { ...invocation, name: entry && name }, terminal);
  }
}

/** Throws an InputError for a missing or unknown command, after the help if it has no advice. */
async function rejectUnknownCommand(name: string | undefined, terminal: Terminal): Promise<never> {
  const { formatCommandHint } = await import("./command-hints.ts");
  const usage = formatCommandHint(name ?? "");
  if (usage !== undefined)
    throw Object.assign(new InputError(`unknown command "${name}"`), { usage });
  const { didYouMean } = await import("./command-line/suggestion.ts");
  // npx keeps --version and --help for itself, so the commands are suggested in their place.
  const names = [...listCommands().map((entry) => entry.name), "help"];
  const hint = name === undefined ? "" : didYouMean(name.replace(/^-+/, ""), names);
  if (hint === "") terminal.err(`${formatOverview()}\n`);
  if (name === undefined) throw new InputError("a command is required");
  const advice = hint && `${hint} \`${program} help --all\` lists all commands`;
  throw new InputError(
    `unknown ${name.startsWith("-") ? "flag" : "command"} ${quoteInput(name)}${advice}`,
  );
}
