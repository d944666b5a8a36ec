import { anyOf, type Range, type ShellCommand, type SimpleCommand } from "@leaderlab/check-model";
import { childCommands } from "../syntax/walk-commands.ts";
import type { Wait } from "./find-waits.ts";
import { commandName, type ScriptOutline } from "./script-outline.ts";

type Piece = Range | string;

/** A wait as a script of its own, which exits with 0 if the original script would get past the wait. */
export interface ExtractedWait {
  readonly pieces: readonly Piece[];
  readonly hasGuessedArguments: boolean;
}

/** What runs before and after one command of a wait's path, within its function or the script. */
interface Frame {
  readonly command: ShellCommand;
  readonly before: readonly ShellCommand[];
  readonly after: readonly ShellCommand[];
  /** Whether the script tests the exit code, as in `if` or before `||`. */
  readonly isTested: boolean;
  /** What lets the script continue regardless of the exit code, such as `|| true`. May be empty. */
  readonly fallback: Piece;
  /** The commands that `&&` joins to it. */
  readonly conditions: readonly ShellCommand[];
}

/** Matches a command that tests whether lnd is ready: getinfo, state, or a check of the gRPC port. */
export const readinessQuery = anyOf(
  [
    /\bgetinfo\b|\/v1\/state\b|cli[^\n|;]* state\b/,
    // `nc -z lnd 10009`, `wait-for-it lnd:10009`
    /(?:\bn(?:c|cat|etcat) |\/dev\/tcp|grpcurl |wait-|dockerize)[^\n|;]*\b10009\b/,
    /\bwait-ready\b/,
  ],
  "i",
);
/** Functions that end the script by convention. They often come from a file that is not available. */
const abortFunctions = ["die", "fail", "fatal", "abort"];
/** Placeholders for unknown arguments. `30` is valid as a host, a container, an index and a timeout. */
const placeholderArguments = " 30 30 30";

/**
 * Cuts a script down to one wait, with the variables and functions that it uses. `withEpilogue` also
 * keeps the later statements that test whether the loop gave up.
 */
export function extractWait(
  { path }: Wait,
  outline: ScriptOutline,
  withEpilogue: boolean,
): ExtractedWait {
  const frames = path.map((command) => describeFrame(command, outline));
  const loopVariables = new Set(listVariables(outline.source(path[0])));
  const isKept = (statement: ShellCommand) =>
    withEpilogue && testsOutcome(statement, loopVariables, outline);
  const kept = frames.flatMap(({ command, after, conditions }) => [
    command,
    ...[...after, ...conditions].filter(isKept),
  ]);
  const preamble = findPreamble(path[0], frames[0]?.before.at(-1), outline);
  kept.push(...preamble);
  const dependencies = findDependencies(kept, frames, outline);
  const bodies = frames.map((frame, index) => {
    const definitions = frame.before.filter((item) => dependencies.has(item) && !isFunction(item));
    const body = [
      ...definitions.flatMap(renderDefinition),
      ...renderFrame(frame, index === 0 ? preamble : [], isKept),
    ];
    const name = outline.enclosingFunction(frame.command)?.name;
    return name === undefined ? body : [`${name}() {\n`, ...body, "}\n"];
  });
  const uncalledFunction = outline.enclosingFunction(path.at(-1) ?? path[0]);
  const outermostCommands = [...kept, ...dependencies].filter(
    (item) => item.kind !== "function" && outline.enclosingFunction(item) === uncalledFunction,
  );
  const hasGuessedArguments = needsArguments(outermostCommands, outline);
  const args = hasGuessedArguments ? placeholderArguments : "";
  const inFrames = new Set(frames.flatMap(({ before }) => before));
  // Functions come first, because any other definition may call them.
  const hoisted = [...dependencies]
    .filter((item) => isFunction(item) || !inFrames.has(item))
    .toSorted((a, b) => Number(isFunction(b)) - Number(isFunction(a)) || a.range[0] - b.range[0]);
  const pieces = [
    ...abortFunctions.map((name) => `${name}() { exit 1; }\n`),
    ...(uncalledFunction === undefined ? [`set --${args}\n`] : []),
    ...hoisted.flatMap(renderDefinition),
    ...bodies.flat(),
    ...(uncalledFunction === undefined ? [] : [`${uncalledFunction.name}${args}\n`]),
  ];
  return { pieces, hasGuessedArguments };
}

const isFunction = ({ kind }: ShellCommand) => kind === "function";

/** Returns the statement before a loop if the loop's first test depends on it, as in `while [ $? != 0 ]`. */
function findPreamble(
  loop: ShellCommand,
  previous: ShellCommand | undefined,
  outline: ScriptOutline,
): readonly ShellCommand[] {
  if (previous === undefined || loop.kind !== "loop") return [];
  const readsExitCode = outline.source(loop.condition).includes("$?");
  const isRepeated = loop.body.items.some(
    (item) => outline.source(item) === outline.source(previous),
  );
  return readsExitCode || isRepeated ? [previous] : [];
}

function renderFrame(
  { command, after, isTested, fallback, conditions }: Frame,
  preamble: readonly ShellCommand[],
  isKept: (statement: ShellCommand) => boolean,
): readonly Piece[] {
  const body = [
    ...preamble.flatMap(({ range }) => [range, "\n"]),
    command.range,
    fallback,
    "\n",
    // Other statements become `:`, so that a run that reaches one exits with 0.
    ...after.flatMap((item) => [isKept(item) ? item.range : ":", "\n"]),
  ];
  const checks = conditions.filter(isKept).flatMap(({ range }) => [range, " || exit 1\n"]);
  return isTested ? ["{ ", ...body, "} || exit 1\n", ...checks] : [...body, ...checks];
}

/** Returns whether the commands read `$1` or `$@`, and have no default such as `${1:-lnd}`. */
function needsArguments(commands: readonly ShellCommand[], outline: ScriptOutline): boolean {
  const text = commands.map((item) => outline.source(item)).join("\n");
  return /\$\{?[1-9@*](?!:?-)/.test(text) && !/\$\{\d:?-/.test(text);
}

function describeFrame(command: ShellCommand, outline: ScriptOutline): Frame {
  const before: ShellCommand[] = [];
  const after: ShellCommand[] = [];
  const conditions: ShellCommand[] = [];
  let isTested = false;
  const ignoringStatement = findIgnoringStatement(command, outline);
  let inner = ignoringStatement ?? command;
  for (const outer of outline.ancestors(inner)) {
    if (outer.kind === "function") break;
    const statements = listBodies(outer).find((items) => items.includes(inner)) ?? [];
    const index = statements.indexOf(inner);
    isTested ||= index < 0;
    before.unshift(...(outer.kind === "for" ? [outer] : []), ...statements.slice(0, index));
    if (!isTested) after.push(...statements.slice(index + 1));
    if (outer.kind === "and-or")
      for (const { operator, command: next } of outer.rest)
        if (operator === "&&" && next.range[0] > command.range[0]) conditions.push(next);
    inner = outer;
  }
  return {
    command,
    before,
    after,
    isTested,
    fallback: ignoringStatement ? renderFallback(command, ignoringStatement, outline) : "",
    conditions,
  };
}

/** Keeps a plain `|| true` as it is written, so that a finding can quote it. Anything else gets a stand-in. */
function renderFallback(
  command: ShellCommand,
  statement: ShellCommand,
  outline: ScriptOutline,
): Piece {
  const range = [command.range[1], statement.range[1]] as const;
  const isPlain = /^\s*\|\|\s*(?:true|:|echo [^$`|&]*)$/.test(outline.source({ range }));
  return isPlain ? range : " || { :; }";
}

/** Returns the `||` or `if` that tests a command, if it does no more than print a message. */
function findIgnoringStatement(
  command: ShellCommand,
  outline: ScriptOutline,
): ShellCommand | undefined {
  const [parent, grandparent] = outline.ancestors(command);
  const isNegation = parent?.kind === "pipeline" && parent.commands.length === 1;
  const statement = isNegation ? grandparent : parent;
  if (statement?.kind !== "and-or" && statement?.kind !== "if") return undefined;
  const [test, ...others] = childCommands(statement);
  const isHarmless = (item: ShellCommand) => /^(?:true|:|echo|printf)$/.test(commandName(item));
  const isAlwaysTrue = statement.kind === "if" || statement.rest.at(-1)?.operator === "||";
  return test === (isNegation ? parent : command) && isAlwaysTrue && others.every(isHarmless)
    ? statement
    : undefined;
}

function listBodies(command: ShellCommand): readonly (readonly ShellCommand[])[] {
  if (command.kind === "if")
    return [...command.clauses.map(({ body }) => body.items), command.otherwise?.items ?? []];
  if (command.kind === "case") return command.clauses.map(({ body }) => body.items);
  return "body" in command && "items" in command.body ? [command.body.items] : [];
}

function testsOutcome(
  statement: ShellCommand,
  loopVariables: ReadonlySet<string>,
  outline: ScriptOutline,
): boolean {
  if (/^(?:loop|for|function|background)$/.test(statement.kind)) return false;
  const [first = statement] = childCommands(statement);
  const name = commandName(statement);
  const callee = outline.functions.get(name)?.body;
  const lastName = callee === undefined ? name : commandName(childCommands(callee).at(-1));
  if (["exit", "false", ...abortFunctions].includes(lastName) || name === "return") return true;
  const test = statement.kind === "case" ? statement.subject : first;
  const source = outline.source(test);
  if (/^(?:echo|printf)$/.test(name) || /\bsleep\b/.test(outline.sourceWithCallees([first])))
    return false;
  if (readinessQuery.test(outline.sourceWithCallees([first])) || source.includes("$?")) return true;
  const isTest = statement.kind !== "simple" || /^(?:\[\[?|\(\(|test)$/.test(name);
  return isTest && (source.match(/\w+/g) ?? []).some((word) => loopVariables.has(word));
}

function findDependencies(
  kept: readonly ShellCommand[],
  frames: readonly Frame[],
  outline: ScriptOutline,
): ReadonlySet<ShellCommand> {
  const rebuiltFunctions = frames.map(({ command }) => outline.enclosingFunction(command));
  const earlier = frames.flatMap(({ before }) => before);
  // If nothing calls the function, the script is a library, whose whole top level runs before it.
  if (rebuiltFunctions.at(-1) !== undefined)
    earlier.push(...outline.simpleCommands.filter((item) => outline.ancestors(item).length === 1));
  const definitions = new Map<string, ShellCommand[]>();
  const define = (name: string, command: ShellCommand) =>
    definitions.set(name, [...(definitions.get(name) ?? []), command]);
  for (const command of earlier) {
    if (command.kind === "simple")
      for (const name of listAssignedVariables(command, outline)) define(name, command);
    else if (command.kind === "for" && frames.some((frame) => isWithin(frame.command, command)))
      define(command.name, command);
  }
  // A variable that is only set in a branch or in another function gets its first value.
  const compoundSource = outline.sourceWithCallees(kept.filter(({ kind }) => kind !== "simple"));
  for (const command of outline.simpleCommands) {
    if (commandName(command) === "local") continue;
    for (const name of listAssignedVariables(command, outline))
      if (!definitions.has(name) && !compoundSource.includes(`${name}=`)) define(name, command);
  }
  for (const [name, callee] of outline.functions)
    if (!rebuiltFunctions.includes(callee)) define(name, callee);
  const options = earlier.filter((item) => /^(?:set|shift|shopt|alias)$/.test(commandName(item)));
  // lncli reads these variables, although the wait does not name them.
  const exported = [...definitions].flatMap(([name, commands]) =>
    name.startsWith("LNCLI_") ? commands : [],
  );
  const dependencies = new Set([...kept, ...options, ...exported]);
  for (const command of dependencies) {
    const isEnclosing = command.kind === "for" && !kept.includes(command);
    const source = (isEnclosing ? command.words : [command]).map((item) => outline.source(item));
    // The name of a function may contain hyphens, and that of a variable may not.
    for (const word of [/\w+/g, /[\w-]+/g].flatMap((name) => source.join().match(name) ?? []))
      for (const definition of definitions.get(word) ?? []) dependencies.add(definition);
  }
  for (const command of kept) dependencies.delete(command);
  return dependencies;
}

const isWithin = (inner: ShellCommand, { range: [start, end] }: ShellCommand) =>
  start <= inner.range[0] && inner.range[0] < end;

function listAssignedVariables(command: SimpleCommand, outline: ScriptOutline): readonly string[] {
  if (command.words.length === 0) return command.assignments.map(({ name }) => name);
  if (!/^(?:export|readonly|declare|typeset|local|:)$/.test(commandName(command))) return [];
  return command.words.flatMap(
    (word) => /^(?:"?\$\{)?(\w+):?=/.exec(outline.source(word))?.[1] ?? [],
  );
}

/** Lists the variables in `$NAME`, `for NAME`, `((NAME` and `NAME=`. */
const listVariables = (source: string) =>
  source.match(/(?<=\$\{?|\bfor +|\(\( *)[A-Za-z_]\w*|(?<![-\w])\w+(?==)/g) ?? [];

/** Renders a definition. A failure in it, such as a missing file, must not end the script. */
function renderDefinition(command: ShellCommand): readonly Piece[] {
  if (command.kind !== "for") return [command.range, command.kind === "simple" ? " || :\n" : "\n"];
  const list = command.words.flatMap(({ range }) => [" ", range]);
  return [`for ${command.name} in`, ...list, "; do break; done\n"];
}
