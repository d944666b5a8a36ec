import { isSameFile } from "@leaderlab/files";
import { InputError } from "../command-line/usage-error.ts";

/** Throws an InputError when a flag's file is one that the command reads; `-` is standard input. */
export function checkOutput(flag: string, output: string, inputs: readonly string[]): void {
  const input = inputs.find((one) => isSameFile(one === "-" ? 0 : one, output));
  if (input === undefined) return;
  const read = input === "-" ? "standard input" : input;
  throw new InputError(`${flag} would replace ${read}, which is an input; choose another file`);
}
