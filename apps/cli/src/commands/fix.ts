import { defineCommand } from "../command-line/command-line.ts";
import { fixCommandLine } from "../fix/fix-options.ts";

/**
 * `leaderlab fix`. Prints a patch to standard output and a summary to standard error. Exits with 0
 * if no findings remain, 1 if some do, and 2 if a file cannot be read, judged or written.
 */
export const runFix = defineCommand(fixCommandLine, async (options, terminal) => {
  const { fixFiles } = await import("../fix/fix-files.ts");
  return fixFiles(options, terminal);
});
