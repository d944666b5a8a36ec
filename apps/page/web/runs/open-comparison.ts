import {
  type ComparedFact,
  type ComparisonReport,
  earliestTime,
  isDifferent,
} from "@leaderlab/experiments/comparison";
import { alignRuns, findKeyLanes } from "../../src/view/compared-lanes.ts";
import { Player } from "../player/player.ts";

export type OpenComparison = ReturnType<typeof openComparison>;

/** Aligns a report's two runs, and loads the real one into a player. */
export function openComparison(report: ComparisonReport) {
  const runs = alignRuns(report);
  const { originMs, predicted, real } = runs;
  const endMs = Math.max(predicted.endMs, real.endMs);
  const marginMs = Math.max(1000, 0.08 * (endMs - originMs));
  const offsets = report.moments.flatMap((moment) => [moment.typical, moment.real]);
  const player = new Player();
  player.load(real.events, endMs, endMs);
  player.anchorAt(originMs);
  return {
    ...runs,
    report,
    player,
    time: { fromMs: Math.max(0, originMs - marginMs), toMs: endMs + marginMs / 2 },
    keyLanes: findKeyLanes(report, runs),
    difference: report.moments.find(isDifferent),
    /** The times of all moments of both runs, in order. */
    stops: [0, ...offsets.filter((offset) => typeof offset === "number")]
      .map((offsetMs) => originMs + offsetMs)
      .sort((a, b) => a - b),
    /** Returns the time of a moment, or else the point of alignment. */
    getTime(moment: ComparedFact | undefined): number {
      const offsetMs = moment === undefined ? 0 : earliestTime(moment);
      return originMs + (Number.isFinite(offsetMs) ? offsetMs : 0);
    },
  };
}
