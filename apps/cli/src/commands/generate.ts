import { generators } from "@leaderlab/check/generate";
import { defineCommand } from "../command-line/command-line.ts";
import { generateCommandLine } from "../generate/generate-options.ts";

/** Runs `leaderlab generate`. Exits with 2 for bad input. */
export const runGenerate = defineCommand(generateCommandLine, ({ target, options }, terminal) => {
  terminal.out(generators[target](options));
  return { code: 0 };
});
