import type { Trial } from "../../src/incident/analysis-progress.ts";
import { make } from "../dom/elements.ts";
import { hatching } from "../drawing/drawing.ts";
import { drawLane } from "../timeline/timeline-lanes.ts";
import { drawRuler } from "../timeline/timeline-ruler.ts";
import { createScale, lanesTop, laneTop } from "../timeline/timeline-scale.ts";

/**
 * Draws the timeline of one trial and, below it on the same scale, that of a trial with the change.
 */
export function drawTrialLanes(
  incident: string,
  before: Trial,
  after: Trial | undefined,
  width: number,
): Element {
  const tries = after === undefined ? [before] : [before, after];
  const names = after === undefined ? ["invoices"] : ["before", "after"];
  const lengthMs =
    1.1 * Math.max(20_000, ...tries.map(({ beginMs, settledMs }) => settledMs - beginMs));
  const pitch = laneTop(before.lanes, before.lanes.length) - lanesTop + 14;
  const bottom = lanesTop + tries.length * pitch - 14;
  const scaleFor = ({ beginMs, endMs }: Trial) =>
    createScale(
      width,
      { fromMs: beginMs - Math.min(beginMs, 0.08 * lengthMs), toMs: beginMs + lengthMs },
      { presentMs: endMs, bottom },
    );
  const lanes = tries.flatMap((played, block) =>
    played.lanes.flatMap((lane, index) => {
      const name = lane.kind === "invoices" ? (names[block] ?? "") : lane.name;
      return drawLane(
        { ...lane, name },
        laneTop(played.lanes, index) + block * pitch,
        scaleFor(played),
        played,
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
      "aria-label": `Timeline of one try: ${incident}`,
    },
    hatching(),
    ...drawRuler(scale, before.beginMs),
    ...lanes,
    make("text", { x: x - 6, y: 16, class: "strong small" }, incident),
    make("g", { class: "deed-mark" }, make("path", { d: `M${x - 5} 26h10l-5 7z` })),
    make("path", { d: `M${x} 56V${bottom}`, class: "deed" }),
  );
}
