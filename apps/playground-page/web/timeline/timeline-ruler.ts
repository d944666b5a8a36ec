import { formatTick, formatTime } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { lanesTop, type TimelineScale } from "./timeline-scale.ts";

const steps = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21_600, 86_400];
/** The minimum distance between ticks, in pixels. */
const minGap = 70;
/** A tick label closer than this to the cursor would overlap the cursor's label. */
const cursorGap = 56;

/**
 * Draws the tick labels and grid lines, relative to `anchorMs` if it is given. Omits labels under
 * the guess marker.
 */
export function drawRuler(
  { x, fromMs, toMs, msPerPixel, bottom }: TimelineScale,
  anchorMs: number | undefined,
  guessMarkerMs?: number,
): readonly PageChild[] {
  const stepMs = 1000 * (steps.find((step) => (step * 1000) / msPerPixel >= minGap) ?? 86_400);
  const zeroMs = anchorMs ?? 0;
  const marks: PageChild[] = [];
  for (let ms = zeroMs + Math.ceil((fromMs - zeroMs) / stepMs) * stepMs; ms <= toMs; ms += stepMs) {
    const label =
      anchorMs === undefined ? formatTime(ms, undefined) : formatTick(ms - anchorMs, stepMs);
    const isHidden =
      x(toMs) - x(ms) < 16 ||
      (guessMarkerMs !== undefined && Math.abs(x(guessMarkerMs) - x(ms)) < minGap);
    marks.push(
      make("path", { d: `M${x(ms)} ${lanesTop - 6}V${bottom}`, class: "grid" }),
      !isHidden &&
        make(
          "text",
          { x: x(ms), y: 50, "text-anchor": "middle", class: "quiet small tick" },
          label,
        ),
    );
  }
  return marks;
}

/** Hides the tick labels under the cursor's label, which is centred at `labelX`. */
export function clearRulerAt(ruler: Element, labelX: number | undefined): void {
  for (const tick of ruler.querySelectorAll(".tick")) {
    const isCovered =
      labelX !== undefined && Math.abs(Number(tick.getAttribute("x")) - labelX) < cursorGap;
    tick.classList.toggle("covered", isCovered);
  }
}
