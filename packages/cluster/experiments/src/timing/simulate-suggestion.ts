import {
  grantedTtlMs,
  type Suggestion,
  seconds,
  suggestSettings,
  type TimingSettings,
  type TimingTarget,
} from "@leaderlab/lnd-timing";
import { searchTimings } from "./simulate-timings.ts";

/**
 * Suggests settings that meet a target, but only if they also meet it in the search's worst runs.
 * With `isConcise`, a suggestion that holds has no remark on the simulation.
 */
export async function simulateSuggestion(
  current: TimingSettings,
  target: TimingTarget,
  { isConcise = false } = {},
): Promise<Suggestion> {
  const suggestion = suggestSettings(current, target);
  const { settings, changes, remarks } = suggestion;
  if (changes.length === 0) return suggestion;
  const names = ["outageAfterCrash", "detectCut", "overlapCut", "overlapPaused"] as const;
  const { worst } = await searchTimings(settings, { seeds: 1 }, names);
  if (!names.every((name) => name in worst)) return suggestion;
  const [outageAfterCrash = 0, detectCut = 0, overlapCut = 0, overlapPaused = 0] = names.map(
    (name) => worst[name]?.ms,
  );
  const formatRounded = (ms: number) => seconds(Math.round(ms / 100) * 100);
  const simulationRemark =
    `simulated at the worst moments and without channels, no node serves for ${formatRounded(outageAfterCrash)} after a crash. A leader that is ` +
    `cut off from etcd notices after ${formatRounded(detectCut)}, and two nodes serve for ${formatRounded(overlapCut)}; ` +
    `after a pause, for ${formatRounded(overlapPaused)}`;
  const meetsTarget =
    detectCut < grantedTtlMs(settings) &&
    outageAfterCrash <= (target.maxOutageMs ?? Infinity) &&
    Math.max(overlapCut, overlapPaused) <= (target.maxOverlapMs ?? Infinity);
  if (meetsTarget)
    return isConcise ? suggestion : { ...suggestion, remarks: [...remarks, simulationRemark] };
  return { settings: current, isMet: false, changes: [], remarks: [simulationRemark] };
}
