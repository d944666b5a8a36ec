import { defineCommand } from "../command-line/command-line.ts";
import { raceCommandLine } from "../race/race-options.ts";

/** Runs `leaderlab race`. Exits with 0 for a pass, 1 for a violation and 2 if the race is inconclusive. */
export const runRace = defineCommand(raceCommandLine, async (options, terminal) => {
  const { runRaces } = await import("../race/run-races.ts");
  return runRaces(options, terminal);
});
