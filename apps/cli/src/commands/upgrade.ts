import { defineCommand } from "../command-line/command-line.ts";
import { upgradeLine } from "../upgrade/upgrade-options.ts";

/** `leaderlab upgrade`. Exits with 1 when the upgrade breaks the program, with 2 when the runs prove nothing. */
export const runUpgrade = defineCommand(upgradeLine, async (options, terminal) => {
  const { rehearseUpgrade } = await import("../upgrade/rehearse-upgrade.ts");
  return rehearseUpgrade(options, terminal);
});
