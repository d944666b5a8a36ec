import { defineCommand } from "../command-line/command-line.ts";
import { upCommandLine } from "../up/up-options.ts";

/** Runs `leaderlab up`, the playground, until it receives a signal. */
export const runUp = defineCommand(upCommandLine, async (options, terminal) => {
  const { runPlayground } = await import("../up/run-playground.ts");
  return runPlayground(options, terminal);
});
