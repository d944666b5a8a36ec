import {
  grantedTtlMs,
  type Suggestion,
  seconds,
  suggestSettings,
  type TimingSettings,
  type TimingTarget,
} from "@leaderlab/lnd-timing";
import { canSimulate, simulateWorstCase } from "./simulate-timings.ts";

/**
 * Suggests settings that meet a target, but only if they also meet it in a worst-case simulation.
 */
export async function simulateSuggestion(
  current: TimingSettings,
  target: TimingTarget,
): Promise<Suggestion> {
  const suggestion = suggestSettings(current, target);
  const { settings, changes, remarks } = suggestion;
  if (changes.length === 0 || !canSimulate(settings, "outageAfterCrash")) return suggestion;
  const worstCase = await simulateWorstCase(settings);
  const { outageAfterCrash = Infinity, detectCut = Infinity, overlapCut = Infinity } = worstCase;
  const formatRounded = (ms: number) => seconds(Math.round(ms / 100) * 100);
  const simulationRemark =
    `simulated at the worst moments, no node serves for ${formatRounded(outageAfterCrash)} after a crash. A leader that is ` +
    `cut off from etcd notices after ${formatRounded(detectCut)}, and two nodes serve for ${formatRounded(overlapCut)}`;
  const meetsTarget =
    detectCut < grantedTtlMs(settings) &&
    outageAfterCrash <= (target.maxOutageMs ?? Infinity) &&
    overlapCut <= (target.maxOverlapMs ?? Infinity);
  if (meetsTarget) return { ...suggestion, remarks: [...remarks, simulationRemark] };
  return { settings: current, isMet: false, changes: [], remarks: [simulationRemark] };
}
