import { versionText } from "@leaderlab/lnd-node/lnd-build";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { commands } from "./commands/index.ts";
import { unsupportedCommands } from "./commands/unsupported.ts";
import type { Command } from "./core/command.ts";
import type { Connection } from "./core/connection.ts";
import { connectionOptions } from "./core/connection-options.ts";
import { helpFlag } from "./core/flag.ts";
import { globalFlags } from "./core/global-flags.ts";
import type { LncliTerminal } from "./core/lncli-terminal.ts";
import { LncliError, lncliTexts, NoHelpTopicError } from "./core/lncli-texts.ts";
import { FlagError, moveFlagsFirst, type ParsedFlags, parseFlags } from "./core/parse-flags.ts";
import { appHelp, commandHelp, groupHelp, helpCommandHelp } from "./help-text.ts";

const successCode = 0;
/** The exit code for an unknown command. */
const unknownCommandCode = 3;

/**
 * Runs an lncli command line against a simulated or real node, with lncli's flags, output and error
 * messages. Resolves to the exit code. Mirrors: lnd cmd/commands, urfave/cli v1.
 */
export async function runLncli(argv: readonly string[], terminal: LncliTerminal): Promise<number> {
  const flags = globalFlags(terminal);
  const help = () =>
    terminal.out(appHelp({ version: versionText(latestRelease), commands, flags }));
  let parsed: ParsedFlags;
  try {
    parsed = parseFlags(flags, argv, terminal.env);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    if (error.source === "argument") terminal.out(`Incorrect Usage. ${error.message}\n\n`);
    if (error.source === "twoForms") terminal.out(`${error.message}\n`);
    if (error.source !== "environment") help();
    return fail(terminal, error.message);
  }
  const [name = "", ...args] = parsed.args;
  if (parsed.flags.boolean("version") && !parsed.flags.boolean("help")) {
    terminal.out(`lncli version ${versionText(latestRelease)}\n`);
    return successCode;
  }
  if (parsed.flags.boolean("help") || name === "") {
    help();
    return successCode;
  }
  if (name === "help" || name === "h") return runHelp(args, terminal, help);
  const command = findCommand(parsed.args);
  return command === undefined
    ? runGroup(parsed.args, terminal)
    : runCommand(command, parsed.args.slice(command.name.split(" ").length), { parsed, terminal });
}

function runHelp(argv: readonly string[], terminal: LncliTerminal, help: () => void): number {
  let parsed: ParsedFlags;
  try {
    parsed = parseFlags([helpFlag], moveFlagsFirst([helpFlag], argv), {});
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    terminal.out(`Incorrect Usage: ${error.message}\n\n${helpCommandHelp}`);
    return fail(terminal, error.message);
  }
  const [topic] = parsed.args;
  const command = findCommand(parsed.args);
  if (parsed.flags.boolean("help") || topic === "help" || topic === "h")
    terminal.out(helpCommandHelp);
  else if (topic === undefined) help();
  else if (command === undefined) return runGroup(parsed.args, terminal);
  else terminal.out(commandHelp(command));
  return successCode;
}

/**
 * Finds the command that the arguments start with. Subcommand names have several words, such as
 * `wallet psbt fund`.
 */
function findCommand(words: readonly string[]): Command | undefined {
  return commands.find(({ name }) => startsWithName(words, name));
}

function startsWithName(words: readonly string[], name: string): boolean {
  return name.split(" ").every((word, index) => word === words[index]);
}

/** Handles words that name no simulated command: shows the help of a group such as `wallet`, or fails. */
function runGroup(words: readonly string[], terminal: LncliTerminal): number {
  const unsupported = [...unsupportedCommands.keys()].find((name) => startsWithName(words, name));
  if (unsupported !== undefined) return fail(terminal, lncliTexts.notSimulated(unsupported));
  let prefix = "";
  let members = commands;
  for (const word of words) {
    if (["help", "h", "--help", "-h"].includes(word)) break;
    prefix += `${word} `;
    members = members.filter(({ name }) => name.startsWith(prefix));
    if (members.length === 0) return failUnknownCommand(word, terminal);
  }
  terminal.out(groupHelp(prefix.trimEnd(), members));
  return successCode;
}

function failUnknownCommand(name: string, terminal: LncliTerminal): number {
  terminal.err(`${lncliTexts.noHelpTopic(name)}\n`);
  return unknownCommandCode;
}

function fail(terminal: LncliTerminal, message: string): number {
  terminal.err(`[lncli] ${message}\n`);
  return 1;
}

interface Invocation {
  readonly parsed: ParsedFlags;
  readonly terminal: LncliTerminal;
}

async function runCommand(
  command: Command,
  argv: readonly string[],
  { parsed, terminal }: Invocation,
): Promise<number> {
  const flags = [...(command.flags ?? []), helpFlag];
  let commandArgs: ParsedFlags;
  try {
    commandArgs = parseFlags(flags, moveFlagsFirst(flags, argv), terminal.env);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    terminal.out(`Incorrect Usage: ${error.message}\n\n${commandHelp(command)}`);
    return fail(terminal, error.message);
  }
  if (commandArgs.flags.boolean("help")) {
    terminal.out(commandHelp(command));
    return successCode;
  }
  try {
    await executeCommand(command, commandArgs, { parsed, terminal });
    return successCode;
  } catch (error) {
    if (error instanceof LncliError) return fail(terminal, error.message);
    if (error instanceof NoHelpTopicError) return failUnknownCommand(error.message, terminal);
    const { toExitError } = await import("./core/rpc-status.ts");
    const exitError = toExitError(error, command);
    if (exitError instanceof LncliError) return fail(terminal, exitError.message);
    throw exitError;
  }
}

async function executeCommand(
  command: Command,
  { flags, args }: ParsedFlags,
  { parsed, terminal }: Invocation,
): Promise<void> {
  const { clock, env, machine } = terminal;
  const { readMacaroon } = command.needsMacaroon
    ? await import("./core/bound-macaroon.ts")
    : { readMacaroon: undefined };
  const connect = await machine.loadConnect();
  let openConnection: Connection | undefined;
  const connection = () => {
    const deps = { env, clock, machine, readMacaroon };
    openConnection ??= connect(connectionOptions(parsed.flags, deps), clock);
    return openConnection;
  };
  if (command.connectsLazily !== true) connection();
  const run = await command.load();
  try {
    await run({
      terminal,
      flags,
      args,
      get connection() {
        return connection();
      },
      showHelp() {
        terminal.out(commandHelp(command));
        return undefined;
      },
    });
  } finally {
    openConnection?.close();
  }
}
