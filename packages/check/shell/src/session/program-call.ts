import { singleQuote } from "@leaderlab/text";
import type { CommandContext } from "../machine/just-bash.ts";
import type { Machine } from "../machine/machine.ts";
import { type ProgramCall, programResult } from "../programs/program.ts";

/** Converts the shell's command context to the `ProgramCall` that our programs take. */
export function toProgramCall(
  name: string,
  args: readonly string[],
  context: CommandContext,
  machine: Machine,
): ProgramCall {
  const { fs, cwd, origCommand } = context;
  const exported = context.exportedEnv ?? {};
  const call = {
    name,
    args,
    stdin: String(context.stdin),
    env: new Map(Object.entries(exported)),
    machine,
    readFile: async (path: string) => {
      const resolved = fs.resolvePath(cwd, path);
      return (await fs.exists(resolved)) ? String(await fs.readFileBytes?.(resolved)) : undefined;
    },
    writeFile: (path: string, text: string) => fs.writeFile(fs.resolvePath(cwd, path), text),
    run: async ([program = "", ...rest]: readonly string[], limitMs?: number) => {
      const stdinOptions = { stdin: String(context.stdin), stdinKind: "bytes" as const };
      const options = { cwd, env: exported, args: rest, ...stdinOptions };
      const run = async () =>
        (await context.exec?.(singleQuote(program), options)) ?? programResult(1);
      if (limitMs === undefined) return run();
      const result = await machine.time.within(limitMs, run);
      return result === "timeout" ? programResult(124) : result;
    },
  };
  if (origCommand === undefined) return call;
  return { ...call, original: (originalArgs) => origCommand([...originalArgs]) };
}
