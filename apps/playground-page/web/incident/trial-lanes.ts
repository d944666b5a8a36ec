import type { Trial } from "../../src/incident/analysis-progress.ts";
import { make } from "../dom/elements.ts";
import { drawHatchPattern } from "../drawing/drawing.ts";
import { drawLane } from "../timeline/timeline-lanes.ts";
import { drawRuler } from "../timeline/timeline-ruler.ts";
import { createScale, lanesTop, laneTop } from "../timeline/timeline-scale.ts";

/**
 * Draws the timeline of one trial. If a change is suggested, the same trial with that change is
 * drawn below it on the same scale.
 */
export function drawTrialLanes(
  incident: string,
  before: Trial,
  after: Trial | undefined,
  width: number,
): Element {
  const trials = after === undefined ? [before] : [before, after];
  const names = after === undefined ? ["invoices"] : ["before", "after"];
  const lengthMs =
    1.1 * Math.max(20_000, ...trials.map(({ beginMs, settledMs }) => settledMs - beginMs));
  const pitch = laneTop(before.lanes, before.lanes.length) - lanesTop + 14;
  const bottom = lanesTop + trials.length * pitch - 14;
  const scaleFor = ({ beginMs, endMs }: Trial) =>
    createScale(
      width,
      { fromMs: beginMs - Math.min(beginMs, 0.08 * lengthMs), toMs: beginMs + lengthMs },
      { presentMs: endMs, bottom },
    );
  const lanes = trials.flatMap((trial, trialIndex) =>
    trial.lanes.flatMap((lane, index) => {
      const name = lane.kind === "invoices" ? (names[trialIndex] ?? "") : lane.name;
      return drawLane(
        { ...lane, name },
        laneTop(trial.lanes, index) + trialIndex * pitch,
        scaleFor(trial),
        trial,
      );
    }),
  );
  const scale = scaleFor(before);
  const x = scale.x(before.beginMs);
  return make(
    "svg",
    {
      viewBox: `0 0 ${width} ${bottom}`,
      role: "img",
      "aria-label": `Timeline of one run: ${incident}`,
    },
    drawHatchPattern(),
    ...drawRuler(scale, before.beginMs),
    ...lanes,
    make("text", { x: x - 6, y: 16, class: "strong small" }, incident),
    make("g", { class: "deed-mark" }, make("path", { d: `M${x - 5} 26h10l-5 7z` })),
    make("path", { d: `M${x} 56V${bottom}`, class: "deed" }),
  );
}
