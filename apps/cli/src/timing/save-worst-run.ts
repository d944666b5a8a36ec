import { findWorstRun } from "@leaderlab/cluster-core/state";
import { formatRunFile, type SearchRun } from "@leaderlab/experiments/worst-case";
import { writeOutput } from "@leaderlab/files";
import { formatCommand } from "@leaderlab/text";
import { SaveError } from "../command-line/usage-error.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Saves the worst of these runs as a scenario file, and prints on standard error how to repeat it.
 * Throws a SaveError if there is no run or the file cannot be written.
 */
export async function saveWorstRun(
  runs: readonly Pick<SearchRun, "harm" | "scenario" | "seed" | "faultMs">[],
  path: string,
  terminal: Terminal,
): Promise<void> {
  const run = findWorstRun(runs);
  if (run === undefined) {
    throw new SaveError(
      "there is no run to save, because a failover with these settings takes too long to simulate; use a shorter TTL or fewer health checks",
    );
  }
  const text = await formatRunFile(run);
  await writeOutput(path, text, terminal.clock).catch((error: Error) => {
    throw new SaveError(`cannot save the worst run: ${error.message}`);
  });
  const command = formatCommand(["scenario", "run", path, "--seed", `${run.seed}`]);
  // A run on real programs has no watchdog.
  const hint = run.scenario.watchdog ? "" : " (add --real to confirm it on real programs)";
  terminal.err(`Saved the worst run in ${path}. To repeat it${hint}:\n  ${command}\n`);
}
