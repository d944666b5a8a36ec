import type { ShellCommand, SimpleCommand } from "@leaderlab/check-model";
import { commandName, type ScriptOutline } from "./script-outline.ts";

/** Matches an lncli command that needs a ready lnd. */
const lncliUse =
  /lncli(?![^\n]* (?:state|getinfo|unlock|create(?:watchonly)?|help|--help|--version)(?![\w-]))/;
/** Matches a path of lnd's REST API that needs a ready lnd. Other servers have a `/v1/` too. */
const restUse =
  /\/v[12]\/(?:\$|balance|chan|fees|funding|graph|invoice|macaroon|newaddress|pay|peers|router|sign|switch|transactions|utxos|verifymessage|wallet|watchtower)/;
/** Matches the commands that may mention lncli or a URL without calling it. */
const inertCommand =
  /^(?:echo|printf|log|logger|log_?(?:info|warn|error)|trap|alias|export|local|readonly|declare|chmod|chown|cp|mv|ln|install|which|type|test|\[\[?)$/;

/** Returns whether a text has a call that needs lnd to be ready. Readiness checks do not count. */
export const usesLnd = (text: string) => lncliUse.test(text) || restUse.test(text);

/** Lists the program calls in these commands and their functions, one per line. */
export function listCalls(commands: readonly ShellCommand[], outline: ScriptOutline): string {
  // A message or a trap can name a function without calling it.
  const active = commands.filter((item) => item.kind !== "simple" || toCall(item, outline) !== "");
  return outline
    .simpleCommandsWithCallees(active)
    .map((command) => toCall(command, outline))
    .join("\n");
}

/** Returns the part of a command that runs a program, with a variable that holds lncli expanded. */
function toCall(command: SimpleCommand, outline: ScriptOutline): string {
  const source = outline.source(command).replaceAll("\\\n", " ");
  const isInert = command.words.length === 0 || inertCommand.test(commandName(command));
  // Even a message runs its command substitutions.
  const call = isInert ? (/(?:\$\(|(?<!\\)`).*/s.exec(source)?.[0] ?? "") : source;
  return call.replace(/(?<=^|\$\(|`)"?\$\{?(\w+)\}?"?/g, (reference, name: string) =>
    isLncliVariable(name, outline) ? "lncli" : reference,
  );
}

function isLncliVariable(name: string, outline: ScriptOutline): boolean {
  const isAssignment = (command: SimpleCommand) =>
    command.assignments.some((assignment) => assignment.name === name);
  return outline.simpleCommands.some(
    (command) => isAssignment(command) && /^(?!.*\$\().*\blncli\b/s.test(outline.source(command)),
  );
}
