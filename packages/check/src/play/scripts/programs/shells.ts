import { readShellArguments } from "../../../model/scripts/shell-arguments.ts";
import type { ShellProgram } from "./program.ts";

/** sh and others: run a script. One in a file that is not there is not known. */
export const shell: ShellProgram = async (call) => {
  const { args, machine, original } = call;
  if (original === undefined) return call.run(["sh", ...args]);
  const { options, isInline, index } = readShellArguments(args);
  const [operand, ...rest] = args.slice(index);
  if (operand === undefined) return original(args);
  const script = isInline ? operand : await call.readFile(operand);
  if (script === undefined) return machine.guess({ name: operand, stdin: call.stdin });
  if (!isInline && options.length === 0) return original([operand, ...rest]);
  // The shell's own sh has no flags besides -c.
  const settings = options.map((name) => `set -o ${name}; `).join("");
  return original(["-c", settings + script, ...(isInline ? [] : [operand]), ...rest]);
};
