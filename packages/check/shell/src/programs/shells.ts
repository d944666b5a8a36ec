import { readShellArguments } from "@leaderlab/check-model";
import type { ShellProgram } from "./program.ts";

/** Simulates sh, bash, dash and ash. A script file that does not exist counts as an unknown program. */
export const shell: ShellProgram = async (call) => {
  const { args, machine, original } = call;
  if (original === undefined) return call.run(["sh", ...args]);
  const { options, isInline, index } = readShellArguments(args);
  const [operand, ...rest] = args.slice(index);
  if (operand === undefined) return original(args);
  const script = isInline ? operand : await call.readFile(operand);
  if (script === undefined) return machine.stubUnknown({ name: operand, stdin: call.stdin });
  if (!isInline && options.length === 0) return original([operand, ...rest]);
  // The built-in sh supports no flags other than -c.
  const settings = options.map((name) => `set -o ${name}; `).join("");
  return original(["-c", settings + script, ...(isInline ? [] : [operand]), ...rest]);
};
