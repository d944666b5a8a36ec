import { defineCommand } from "../command-line/command-line.ts";
import { upgradeLine } from "../upgrade/upgrade-options.ts";

/**
 * Runs `leaderlab upgrade`. Exits with 1 if the upgrade breaks the program, and with 2 if the
 * result is inconclusive.
 */
export const runUpgrade = defineCommand(upgradeLine, async (options, terminal) => {
  const { rehearseUpgrade } = await import("../upgrade/rehearse-upgrade.ts");
  return rehearseUpgrade(options, terminal);
});
