import { rejectsOption } from "./built-in-tools.ts";
import { parseFlags } from "./parse-flags.ts";
import { notModelled, programResult, type ShellProgram } from "./program.ts";

const flagsWithValue = new Set([
  ..."e f m A B C".split(" "),
  ..."regexp file max-count after-context before-context context".split(" "),
]);

/** What a call of grep, egrep or fgrep searches for. */
export interface GrepCall {
  readonly pattern: string;
  readonly kind: "basic" | "extended" | "fixed" | "perl";
  readonly ignoresCase: boolean;
}

/** Parses grep's arguments. Returns undefined if the pattern is not known. */
export function parseGrep(
  name: string,
  args: readonly (string | undefined)[],
): GrepCall | undefined {
  const { flags, rest } = parseFlags(args, flagsWithValue);
  const hasFlag = (...names: readonly string[]) => names.some((flag) => flags.has(flag));
  const pattern = flags.get("e") ?? flags.get("regexp") ?? rest[0];
  if (pattern === undefined || hasFlag("f", "file")) return undefined;
  let kind: GrepCall["kind"] = "basic";
  if (hasFlag("F", "fixed-strings") || name === "fgrep") kind = "fixed";
  else if (hasFlag("P", "perl-regexp")) kind = "perl";
  else if (hasFlag("E", "extended-regexp") || name === "egrep") kind = "extended";
  return { pattern, kind, ignoresCase: hasFlag("i", "y", "ignore-case") };
}

/** Extends the shell's grep with GNU's `\|`, `\+` and `\?`, and with lookaround for `-P`. */
export const grep: ShellProgram = async (call) => {
  const result = await search(call);
  const option = rejectsOption(result);
  return option === undefined ? result : notModelled(call, option);
};

const search: ShellProgram = (call) => {
  const { name, args, stdin, machine, original } = call;
  if (stdin !== "" && machine.stubOutputs.has(stdin)) return machine.stubUnknown(call);
  const parsed = parseGrep(name, args);
  if (original === undefined) return programResult(2);
  if (parsed === undefined) return original(args);
  const { pattern, kind } = parsed;
  if (kind === "basic" && /\\[|+?]/.test(pattern)) {
    return original([
      "-E",
      ...args.map((arg) => replacePattern(arg, pattern, toExtendedSyntax(pattern))),
    ]);
  }
  if (kind === "perl" && /\(\?<?[=!]/.test(pattern)) return withLookaround(call, pattern);
  return original(args);
};

function replacePattern(arg: string, pattern: string, replacement: string): string {
  return arg.endsWith(pattern) ? arg.slice(0, arg.length - pattern.length) + replacement : arg;
}

function toExtendedSyntax(pattern: string): string {
  // `(){}|+?` are operators when escaped in basic syntax, and when unescaped in extended syntax.
  return pattern.replace(/\\?[(){}|+?]|\\.|\[\^?\]?[^\]]*\]/g, (found) => {
    if (found.startsWith("[")) return found;
    if (found.length === 1) return `\\${found}`;
    return /[(){}|+?]/.test(found) ? found.slice(1) : found;
  });
}

const maxInputChars = 20_000;

/** Runs grep with JavaScript's regular expressions, since the shell's own engine has no lookaround. */
function withLookaround(
  { args, stdin, machine, name }: Parameters<ShellProgram>[0],
  pattern: string,
): ReturnType<ShellProgram> {
  const { flags, rest } = parseFlags(args, flagsWithValue);
  const readsFile = rest.length > (flags.has("e") ? 0 : 1);
  const hasUnknownFlag = [...flags.keys()].some((flag) => !/^[Pexwivqcos]$/.test(flag));
  // Nested quantifiers can backtrack catastrophically.
  if (readsFile || hasUnknownFlag || stdin.length > maxInputChars || /[+*}]\)[+*{]/.test(pattern)) {
    return machine.stubUnknown({ name, stdin });
  }
  // PCRE's `A\KB` matches only B, like the lookbehind `(?<=A)B`.
  const [before, after] = pattern.includes("\\K") ? pattern.split("\\K") : ["", pattern];
  const source = before === "" ? after : `(?<=${before})${after}`;
  let anchoredSource = source;
  if (flags.has("x")) anchoredSource = `^(?:${source})$`;
  else if (flags.has("w")) anchoredSource = `\\b(?:${source})\\b`;
  const expression = new RegExp(anchoredSource ?? "", flags.has("i") ? "gi" : "g");
  const isInverted = flags.has("v");
  const lines = stdin.replace(/\n$/, "").split("\n");
  const found = lines.filter((line) => (line.search(expression) !== -1) !== isInverted);
  const exitCode = found.length > 0 ? 0 : 1;
  if (flags.has("q")) return programResult(exitCode);
  if (flags.has("c")) return programResult(exitCode, `${found.length}\n`);
  const outputLines = flags.has("o")
    ? found.flatMap((line) => line.match(expression) ?? [])
    : found;
  return programResult(exitCode, outputLines.map((line) => `${line}\n`).join(""));
}
