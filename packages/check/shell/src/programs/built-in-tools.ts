import type { ProgramResult } from "@leaderlab/check-held-nodes";
import type { CommandContext } from "../machine/just-bash.ts";

/** The shell's own text tools that probes use. They have fewer options than the real programs. */
export const builtInTools: readonly string[] =
  "jq sed awk cut tr head sort uniq wc base64 xargs cat tee find stat ls".split(" ");

const unsupportedPattern =
  /(?:invalid|unrecognized|unknown) option(?: --)? ?'?([\w=-]*)|Unknown function: (\w+)/i;

/** Returns the unsupported option or jq function that made a built-in tool fail, if any. */
export function rejectsOption({ exitCode, stderr }: ProgramResult): string | undefined {
  const [found, option, name] = (exitCode !== 0 && unsupportedPattern.exec(stderr)) || [];
  if (found === undefined) return undefined;
  return name ?? (option?.length === 1 ? `-${option}` : option);
}

/** Returns whether jq's input is empty, in which case it never runs its filter. */
export async function hasNoJqInput(
  args: readonly string[],
  { fs, cwd, stdin }: CommandContext,
): Promise<boolean> {
  const runsWithoutInput = args.some((arg) => /^-[a-zA-Z]*[ns]|^--(?:null-input|slurp)$/.test(arg));
  if (runsWithoutInput) return false;
  const isOptionValue = (index: number) =>
    args.slice(Math.max(0, index - 2), index).some((arg) => /^--arg(?:json)?$/.test(arg));
  const [, ...files] = args.filter((arg, index) => !arg.startsWith("-") && !isOptionValue(index));
  const read = (file: string) => fs.readFile(fs.resolvePath(cwd, file)).catch(() => undefined);
  const inputs = files.length === 0 ? [String(stdin)] : await Promise.all(files.map(read));
  return inputs.every((input) => input?.trim() === "");
}
