import type { ProgramResult } from "@leaderlab/check-held-nodes";
import { programResult, type ShellProgram } from "./program.ts";

/** Returns a one-liner's output and exit code, from the field's value and the value that it expects. */
type Form = (value: string, wanted: string) => ProgramResult;

const imports = /import (?:json, ?sys|sys, ?json)(?:; ?|\n)/.source;
const field = /json\.load\(sys\.stdin\)\["(\w+)"\]/.source;
const exitUnlessEqual: Form = (value, wanted) => programResult(Number(value !== wanted));

/** The whole scripts that are simulated. Guessing at others has given verdicts that Python would not. */
const forms = Object.entries<Form>({
  [String.raw`print\(${field}\)`]: (value) => programResult(0, `${value}\n`),
  [String.raw`sys\.exit\(${field} ?!= ?"(\w+)"\)`]: exitUnlessEqual,
  [String.raw`sys\.exit\(0 if ${field} ?== ?"(\w+)" else 1\)`]: exitUnlessEqual,
  [String.raw`assert ${field} ?== ?"(\w+)"`]: exitUnlessEqual,
}).map(([statement, run]) => ({ pattern: new RegExp(`^${imports}${statement}$`), run }));

/** Simulates a few exact one-liners that read a string from the JSON on standard input. */
export const python: ShellProgram = async (call) => {
  const { args, stdin, machine } = call;
  const script = args.length === 2 && args[0] === "-c" ? (args[1] ?? "") : "";
  // Python accepts either kind of quote.
  const normalized = script.replace(/'(\w+)'/g, '"$1"').trimEnd();
  for (const { pattern, run } of forms) {
    const [, key, wanted = ""] = pattern.exec(normalized) ?? [];
    if (key === undefined) continue;
    const value = readField(stdin, key);
    if (value === undefined) return programResult(1, "", "Traceback (most recent call last):\n");
    if (typeof value === "string") return run(value, wanted);
  }
  return machine.stubUnknown(call);
};

/** Returns undefined where Python raises an error: for invalid JSON, and for a missing key. */
function readField(json: string, key: string): unknown {
  try {
    const object = Object(JSON.parse(json));
    return Object.hasOwn(object, key) ? object[key] : undefined;
  } catch {
    return undefined;
  }
}
