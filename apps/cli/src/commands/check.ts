import { checkCommandLine } from "../check/check-options.ts";
import { defineCommand } from "../command-line/command-line.ts";

/**
 * `leaderlab check`. Exits with 0 if the contract holds, 1 if it is broken, and 2 if the check is
 * inconclusive.
 */
export const runCheck = defineCommand(checkCommandLine, async (options, terminal) => {
  const { runChecks } = await import("../check/run-checks.ts");
  return runChecks(options, terminal);
});
