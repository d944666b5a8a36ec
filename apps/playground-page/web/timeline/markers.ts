import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** A numbered point in time: a moment of a lesson, or a fault of a race. */
export interface Marker {
  readonly number: number;
  readonly atMs: number;
  readonly title: string;
  readonly isCurrent: boolean;
  readonly isProblem?: boolean;
}

/** The height of the row of markers. */
export const markersHeight = 30;
const pitch = 25;

/**
 * Draws the markers within the visible range, moving them sideways where they would overlap. With
 * `onJump`, they are buttons.
 */
export function drawMarkers(
  markers: readonly Marker[],
  { x, fromMs, toMs }: Pick<TimelineScale, "x" | "fromMs" | "toMs">,
  onJump?: (atMs: number) => void,
): readonly PageChild[] {
  const visible = markers.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  let lastX = Number.NEGATIVE_INFINITY;
  return visible.map(({ number, atMs, title, isCurrent, isProblem }, index) => {
    const maxX = x(toMs) - (visible.length - 1 - index) * pitch;
    lastX = Math.max(Math.min(x(atMs), maxX), lastX + pitch);
    return make(
      "g",
      {
        ...(onJump && {
          ...buttonAttributes(() => onJump(atMs)),
          "aria-label": `${number}: ${title}`,
        }),
        class: `marker${isCurrent ? " current" : ""}${isProblem ? " failed" : ""}`,
        "data-marker": number,
      },
      make("path", { d: `M${lastX} 22L${x(atMs)} ${markersHeight}` }),
      make("circle", { cx: lastX, cy: 13, r: 11 }),
      make("text", { x: lastX, y: 18, "text-anchor": "middle" }, String(number)),
    );
  });
}
