import { programResult, type ShellProgram } from "./program.ts";

/** Matches the ways to parse standard input as JSON, such as `json.load(sys.stdin)`. */
const stdinJsonPattern =
  /\bjson\.loads?\(\s*(?:sys\.stdin(?:\.read\(\))?|open\((?:0|"\/dev\/stdin")\))\s*\)/g;

/** Simulates Python one-liners that inspect JSON by translating them to jq. Other scripts are unknown. */
export const python: ShellProgram = async (call) => {
  const { args, machine } = call;
  const flagIndex = args.findIndex((arg) => /^-\w*c$/.test(arg));
  const translation = translateScript((args[flagIndex + 1] ?? "").replaceAll("'", '"'));
  if (flagIndex < 0 || translation === undefined) return machine.stubUnknown(call);
  const { verb, filter } = translation;
  const { exitCode, stdout } = await call.run(["jq", "-r", filter]);
  // Python fails on invalid JSON and on empty input.
  if (exitCode !== 0 || stdout === "")
    return programResult(1, "", "json.decoder.JSONDecodeError\n");
  const value = stdout.trim();
  // Python prints its own syntax for lists and objects, and a missing key may raise an error.
  if (/^(?:[[{]|null$)/.test(value)) return machine.stubUnknown(call);
  if (verb === "print")
    return programResult(0, stdout.replace(/^true$/m, "True").replace(/^false$/m, "False"));
  if (verb === "assert") return programResult(["false", "0", ""].includes(value) ? 1 : 0);
  // `exit` takes False as 0 and a number as the code. Any other value gives 1.
  if (value === "false") return programResult(0);
  return programResult(/^\d+$/.test(value) ? Number(value) % 256 : 1);
};

/**
 * Translates a script that ends in `print`, `exit` or `assert` to jq. Undefined if that is not
 * possible.
 */
function translateScript(script: string) {
  const lines = script
    .split(/[;\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== "" && !/^(?:import|from)\b/.test(line));
  const last = /^(?:(print|sys\.exit|exit)\((.*)\)|(assert) (.*))$/.exec(lines.pop() ?? "");
  if (last === null) return undefined;
  const [, functionName, argument, assert, condition] = last;
  let expression = (argument ?? condition ?? "").replace(stdinJsonPattern, " . ");
  // Every earlier line must be an assignment, whose value is substituted into the expression.
  for (const line of lines.toReversed()) {
    const [, name = "", value = ""] = /^(\w+)\s*=\s*([^=].*)$/.exec(line) ?? [];
    if (name === "") return undefined;
    expression = expression.replace(new RegExp(`\\b${name}\\b`, "g"), `(${value})`);
  }
  const filter = translateExpression(expression.replace(stdinJsonPattern, " . "));
  return filter === undefined ? undefined : { verb: assert ?? functionName ?? "", filter };
}

/** Translates an expression with field lookups, comparisons and conditionals to jq. */
function translateExpression(expression: string): string | undefined {
  const [, whenTrue = "", condition = "", whenFalse = ""] =
    /^(.+?)\s+if\s+(.+?)\s+else\s+(.+)$/.exec(expression) ?? [];
  if (condition !== "") {
    const parts = [condition, whenTrue, whenFalse].map(translateExpression);
    if (parts.includes(undefined)) return undefined;
    return `if ${parts[0]} then ${parts[1]} else ${parts[2]} end`;
  }
  // `.get("a")` becomes `["a"]`, and `x in (1, 2)` becomes `x | IN(1, 2)`.
  const filter = expression
    .replace(/\.get\(\s*("\w+")\s*(?:,\s*("\w*"|None))?\s*\)/g, "[$1]")
    .replace(/\s+(not\s+)?in\s+[[(]([^\])]*)[\])]/g, (_whole, not, list: string) => {
      return ` | IN(${list.replace(/,\s*$/, "")})${not === undefined ? "" : " | not"}`;
    })
    .replace(/\bTrue\b/g, "true")
    .replace(/\bFalse\b/g, "false")
    .replace(/\bNone\b/g, "null")
    .trim();
  // Any word that remains is an unsupported call or an undefined variable.
  const leftover = filter.replace(/"[^"]*"|\bIN\(|\b(?:true|false|null|and|or|not|\d+)\b/g, "");
  return /[A-Za-z]/.test(leftover) ? undefined : filter;
}
