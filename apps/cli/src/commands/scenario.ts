import { defineCommand } from "../command-line/command-line.ts";
import { scenarioCommandLine } from "../scenario/scenario-options.ts";

/** Implements `leaderlab scenario`. Exits with 1 on a failure, and 2 if the run is inconclusive. */
export const runScenarioCommand = defineCommand(scenarioCommandLine, async (options, terminal) => {
  const { runOrList } = await import("../scenario/run-or-list.ts");
  return runOrList(options, terminal);
});
