import { requirePosix } from "@leaderlab/files/system";
import { defineCommand } from "../command-line/command-line.ts";
import { upgradeCommandLine } from "../upgrade/upgrade-options.ts";

/**
 * Runs `leaderlab upgrade`. Exits with 1 if the upgrade breaks the program, and with 2 if the
 * result is inconclusive.
 */
export const runUpgrade = defineCommand(upgradeCommandLine, async (options, terminal) => {
  requirePosix("this command");
  const { testUpgrade } = await import("../upgrade/run-upgrade.ts");
  return testUpgrade(options, terminal);
});
