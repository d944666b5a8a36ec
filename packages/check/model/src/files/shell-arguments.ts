/** The parsed arguments of `sh` or `bash`. */
export interface ShellArguments {
  /** The options that affect a script's result, by their names for `set -o`. */
  readonly options: readonly string[];
  /** Whether the first operand is a script (`-c`) instead of a file. */
  readonly isInline: boolean;
  readonly index: number;
}

/** Parses a shell's arguments. An argument is undefined if its text is not known. */
export function readShellArguments(args: readonly (string | undefined)[]): ShellArguments {
  const options: string[] = [];
  let isInline = false;
  let index = 0;
  for (; args[index]?.startsWith("-") === true; index++) {
    const letters = /^-([a-z]+)$/i.exec(args[index] ?? "")?.[1] ?? "";
    if (letters.includes("c")) isInline = true;
    if (letters.includes("e")) options.push("errexit");
    const name = letters.includes("o") ? args[++index] : undefined;
    if (name === "errexit" || name === "pipefail") options.push(name);
  }
  return { options, isInline, index };
}

/** Returns the flags in a script's shebang line, such as `-e`. */
export function shebangFlags(text: string): readonly string[] {
  return /^#!\s*\S*sh[ \t]+(-[a-z]+)[ \t]*(?:\n|$)/.exec(text)?.slice(1) ?? [];
}
