import { lndVersion } from "@leaderlab/lnd-sim/lnd-version";
import type { Connection } from "./connection.ts";
import { connectionOptions } from "./connection-options.ts";
import { helpFlag } from "./flag.ts";
import { globalFlags } from "./global-flags.ts";
import { appHelp, helpHelp, verbHelp } from "./help-text.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";
import { FlagError, flagsFirst, type ParsedFlags, parseFlags } from "./parse-flags.ts";
import type { Verb } from "./verb.ts";
import { verbs, verbsNotSimulated } from "./verbs.ts";

const done = 0;
/** For an unknown command. */
const noTopicCode = 3;

/**
 * Does what lncli does, with its flags, output, error texts and exit codes, for simulated nodes and real ones; resolves
 * with the exit code. Mirrors: lnd cmd/commands, urfave/cli v1.
 */
export async function runLncli(argv: readonly string[], terminal: LncliTerminal): Promise<number> {
  const flags = globalFlags(terminal);
  const help = () => terminal.out(appHelp({ version: lndVersion, verbs, flags }));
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
  const [name = "", ...rest] = parsed.rest;
  if (parsed.flags.boolean("version") && !parsed.flags.boolean("help")) {
    terminal.out(`lncli version ${lndVersion}\n`);
    return done;
  }
  if (parsed.flags.boolean("help") || name === "") {
    help();
    return done;
  }
  if (name === "help" || name === "h") return runHelp(rest, terminal, help);
  const verb = findVerb(parsed.rest);
  return verb === undefined
    ? noSuchVerb(name, terminal)
    : runVerb(verb, parsed.rest.slice(verb.name.split(" ").length), { parsed, terminal });
}

function runHelp(argv: readonly string[], terminal: LncliTerminal, help: () => void): number {
  let parsed: ParsedFlags;
  try {
    parsed = parseFlags([helpFlag], flagsFirst([helpFlag], argv), {});
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    terminal.out(`Incorrect Usage: ${error.message}\n\n${helpHelp}`);
    return fail(terminal, error.message);
  }
  const [topic] = parsed.rest;
  const verb = findVerb(parsed.rest);
  if (parsed.flags.boolean("help") || topic === "help" || topic === "h") terminal.out(helpHelp);
  else if (topic === undefined) help();
  else if (verb === undefined) return noSuchVerb(topic, terminal);
  else terminal.out(verbHelp(verb));
  return done;
}

/** The name of a subcommand has several words: `wallet psbt fund`. */
function findVerb(words: readonly string[]): Verb | undefined {
  return verbs.find(({ name }) => name.split(" ").every((word, at) => word === words[at]));
}

function noSuchVerb(name: string, terminal: LncliTerminal): number {
  const known = verbs.map((verb) => verb.name).filter((one) => one.startsWith(`${name} `));
  if (known.length > 0) return fail(terminal, lncliTexts.subcommands(name, known));
  if (verbsNotSimulated.has(name)) return fail(terminal, lncliTexts.notSimulated(name));
  terminal.err(`${lncliTexts.noHelpTopic(name)}\n`);
  return noTopicCode;
}

function fail(terminal: LncliTerminal, message: string): number {
  terminal.err(`[lncli] ${message}\n`);
  return 1;
}

interface Invocation {
  readonly parsed: ParsedFlags;
  readonly terminal: LncliTerminal;
}

async function runVerb(
  verb: Verb,
  argv: readonly string[],
  { parsed, terminal }: Invocation,
): Promise<number> {
  const flags = [...(verb.flags ?? []), helpFlag];
  let own: ParsedFlags;
  try {
    own = parseFlags(flags, flagsFirst(flags, argv), terminal.env);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    terminal.out(`Incorrect Usage: ${error.message}\n\n${verbHelp(verb)}`);
    return fail(terminal, error.message);
  }
  if (own.flags.boolean("help")) {
    terminal.out(verbHelp(verb));
    return done;
  }
  try {
    await callVerb(verb, own, { parsed, terminal });
    return done;
  } catch (error) {
    if (error instanceof LncliError) return fail(terminal, error.message);
    const { endingError } = await import("./rpc-status.ts");
    const ending = endingError(error, verb);
    if (ending instanceof LncliError) return fail(terminal, ending.message);
    throw ending;
  }
}

async function callVerb(
  verb: Verb,
  { flags, rest }: ParsedFlags,
  { parsed, terminal }: Invocation,
): Promise<void> {
  const { clock, env, machine } = terminal;
  const { readMacaroon } = verb.needsMacaroon
    ? await import("./bound-macaroon.ts")
    : { readMacaroon: undefined };
  const connect = await machine.loadConnect();
  let made: Connection | undefined;
  const connection = () => {
    const given = { env, clock, machine, readMacaroon };
    made ??= connect(connectionOptions(parsed.flags, given), clock);
    return made;
  };
  if (verb.connectsLate !== true) connection();
  const run = await verb.load();
  try {
    await run({
      terminal,
      flags,
      rest,
      get connection() {
        return connection();
      },
      showHelp() {
        terminal.out(verbHelp(verb));
        return undefined;
      },
    });
  } finally {
    made?.close();
  }
}
