import type { RaceReport } from "../../src/scene/race-report.ts";
import { visibleSpans } from "../../src/view/lanes.ts";
import { make } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import type { VisibleTime } from "../timeline/timeline-scale.ts";

const width = 1000;

/**
 * Draws the whole race as one strip: blue where a copy works, orange at a finding, and a frame
 * around the visible range. Dragging calls `onDrag` with the time under the pointer.
 */
export function drawRaceOverview(
  { visibleLanes, knownMs }: Player,
  { findings }: RaceReport,
  time: VisibleTime,
  onDrag: (atMs: number) => void,
): Element {
  const msPerPixel = Math.max(1, knownMs) / width;
  const bar = (fromMs: number, toMs: number, className: string, y = 5) => {
    const x = Math.max(0, fromMs) / msPerPixel;
    const length = Math.max(2, Math.min(knownMs, toMs) / msPerPixel - x);
    return make("rect", { x, y, width: length, height: 22 - 2 * y, class: className });
  };
  const work = visibleLanes
    .flatMap(({ spans }) => visibleSpans(spans, { fromMs: 0, toMs: knownMs, msPerPixel }))
    .filter(({ appearance }) => appearance === "leads");
  const onPointer = (event: Event) => {
    const { clientX, buttons, currentTarget } = event as PointerEvent;
    const box = (currentTarget as Element).getBoundingClientRect();
    if (buttons !== 0) onDrag(((clientX - box.left) / box.width) * knownMs);
  };
  return make(
    "div",
    { class: "overview", "aria-hidden": "true" },
    "Whole run",
    make(
      "svg",
      {
        viewBox: `0 0 ${width} 22`,
        preserveAspectRatio: "none",
        onpointerdown: onPointer,
        onpointermove: onPointer,
      },
      bar(0, knownMs, "bar"),
      ...work.map(({ fromMs, toMs = knownMs }) => bar(fromMs, toMs, "bar first")),
      ...findings.map(({ fromMs, toMs }) => bar(fromMs, toMs, "bar left bad")),
      bar(time.fromMs, time.toMs, "frame", 1),
    ),
  );
}
