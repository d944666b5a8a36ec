import { defineCommand } from "../command-line/command-line.ts";
import { drillCommandLine } from "../drill/drill-options.ts";

/** Runs `leaderlab drill`. Exits with 0 for a pass, 1 for a failure and 2 if it is inconclusive. */
export const runDrill = defineCommand(drillCommandLine, async (options, terminal) => {
  const { conductDrill } = await import("../drill/conduct-drill.ts");
  return conductDrill(options, terminal);
});
