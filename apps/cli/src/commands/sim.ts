import { defineCommand } from "../command-line/command-line.ts";
import { simCommandLine } from "../sim/sim-options.ts";

/** Implements `leaderlab sim`. Exits with 1 on a violation, and 2 if the run is inconclusive. */
export const runSim = defineCommand(simCommandLine, async (options, terminal) => {
  const { simulate } = await import("../sim/simulate.ts");
  return simulate(options, terminal);
});
