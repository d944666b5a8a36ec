import { isSameFile } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";

/**
 * Throws an InputError if the output file is also one of the inputs. `-` stands for standard input.
 */
export function checkOutput(flag: string, output: string, inputs: readonly string[]): void {
  const input = inputs.find((path) => isSameFile(path === "-" ? 0 : path, output));
  if (input === undefined) return;
  const inputName = input === "-" ? "standard input" : input;
  throw new InputError(
    `${flag} would replace ${inputName}, which is an input; choose another file`,
  );
}
