import { explainTimingProblem, parseElectionOptions } from "@leaderlab/lnd-timing";
import type { Inspection } from "./inspect.ts";
import { type Finding, fail, warn } from "./model.ts";

/**
 * Judges a leader's election settings as `check` does in TIME001. Throws a DrillEnd if its leader check
 * is turned off, because a split brain would then never end. Returns any other problem as a warning.
 */
export function judgeLeaderCheck({ leader, config }: Inspection): Finding | undefined {
  if (config === undefined) return undefined;
  const settings = parseElectionOptions(config);
  if (settings === undefined) {
    const message = "GetDebugInfo shows no leader check, so a deposed leader may never exit";
    return warn("settings", message, { repair: "Use lnd 0.18.3 or newer." });
  }
  const problem = explainTimingProblem(settings);
  if (problem === undefined) return undefined;
  if (settings.leaderCheck.attempts > 0) return warn("settings", `${problem} (TIME001)`);
  throw fail("settings", `${leader.nodeName} has its leader check off: ${problem} (TIME001)`, {
    repair: "Set healthcheck.leader.attempts to 1 or more on every node.",
  });
}
