import type { ComparedRun } from "../../src/view/compared-lanes.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { visibleItems } from "../../src/view/lanes.ts";
import type { StoryLine } from "../../src/view/story.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { drawHatchPattern } from "../drawing/drawing.ts";
import { drawActions, drawLane, visiblePeriods } from "./timeline-lanes.ts";
import { lanesTop, laneTop, rulerHeight, type TimelineScale } from "./timeline-scale.ts";

/** Several runs that share a ruler. Each gets a band with a heading and its own lanes. */
export interface TimelineBands {
  readonly runs: readonly ComparedRun[];
  /** The faults, which are marked above the ruler. */
  readonly actions: readonly StoryLine[];
}

const headingHeight = 30;
const headingGap = 8;
/** The approximate width of a character. */
const characterWidth = 7;

function bandHeight({ lanes }: ComparedRun): number {
  return headingHeight + headingGap + laneTop(lanes, lanes.length) - lanesTop;
}

/** Returns the bottom of the last band. */
export function bandsHeight({ runs }: Pick<TimelineBands, "runs">): number {
  return runs.reduce((y, run) => y + bandHeight(run), rulerHeight);
}

/** Draws the bands, one below the other. */
export function drawBands(
  { runs, actions }: TimelineBands,
  scale: TimelineScale,
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  const lines = visibleItems(actions, ({ event }) => event.atMs, scale).map(
    ({ event }) => `M${scale.x(event.atMs)} 56V${scale.bottom}`,
  );
  return [
    drawHatchPattern(),
    make("path", { d: lines.join(""), class: "deed" }),
    ...runs.map((run, index) => {
      const top = bandsHeight({ runs: runs.slice(0, index) });
      return drawBand(run, top, { ...scale, presentMs: run.endMs }, onJump);
    }),
    make("g", { transform: "translate(0 4)" }, ...drawActions(actions, scale, onJump)),
  ];
}

function drawBand(
  run: ComparedRun,
  top: number,
  scale: TimelineScale,
  onJump: (atMs: number) => void,
): Element {
  const { x, fromMs, toMs } = scale;
  const { lanes, outages, exits } = run;
  const laneY = (index: number) =>
    top + headingHeight + headingGap + laneTop(lanes, index) - lanesTop;
  return make(
    "g",
    { "data-run": run.title },
    ...drawHeading(run, top, scale),
    ...lanes.flatMap((lane, index) => drawLane(lane, laneY(index), scale, { outages, onJump })),
    ...exits.map(({ node, atMs, caption }) => {
      const fits = (text: string) => x(atMs) + text.length * characterWidth < x(toMs);
      const text = [caption, caption.replace(/,.*/, "")].find(fits);
      const index = lanes.findIndex(({ name }) => name === node);
      const y = laneY(index) + 15;
      return (
        index >= 0 &&
        atMs >= fromMs &&
        text !== undefined &&
        make("text", { x: x(atMs) + 12, y, class: "quiet small" }, text)
      );
    }),
  );
}

/** Draws a band's title and its periods of split brain. */
function drawHeading(run: ComparedRun, top: number, scale: TimelineScale): readonly PageChild[] {
  const { x, toMs: edgeMs, presentMs } = scale;
  const overlaps = visiblePeriods(run.overlaps, scale);
  const longest = overlaps
    .map(({ fromMs, toMs = presentMs }) => ({ fromMs, durationMs: toMs - fromMs }))
    .sort((a, b) => b.durationMs - a.durationMs)[0];
  const caption = longest && `split brain: ${formatDuration(longest.durationMs)}`;
  const titleWidth = 12 + run.title.length * 8.5;
  const maxX = x(edgeMs) - (caption?.length ?? 0) * characterWidth;
  const captionX = Math.max(titleWidth, Math.min(x(longest?.fromMs ?? edgeMs), maxX));
  const hasRoom = titleWidth + run.subtitle.length * 6 < captionX;
  return [
    make("rect", { y: top, width: x(edgeMs) + 12, height: headingHeight, rx: 4, class: "band" }),
    make(
      "text",
      { x: 6, y: top + 19, class: "strong" },
      run.title,
      hasRoom && make("tspan", { dx: 10, class: "band-subtitle" }, run.subtitle),
    ),
    ...overlaps.map(({ fromMs, toMs = presentMs }) => {
      const width = Math.max(2.5, x(toMs) - x(fromMs));
      return make("rect", { x: x(fromMs), y: top + 23, width, height: 4, class: "incident-bar" });
    }),
    caption && make("text", { x: captionX, y: top + 17, class: "bad strong small" }, caption),
  ];
}
