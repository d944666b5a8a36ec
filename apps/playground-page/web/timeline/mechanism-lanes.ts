import { formatLeft } from "../../src/mechanism/drawing/drawing-input.ts";
import { type LessonLane, listLessonLanes } from "../../src/mechanism/drawing/lesson-lanes.ts";
import type { Ramp } from "../../src/mechanism/mechanism-view.ts";
import { visibleItems } from "../../src/view/lanes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** Which lanes a lesson with lnd nodes shows. */
export interface LessonLanesOptions {
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  readonly isGuessing: boolean;
  readonly maxCountdowns: number;
}

/** The vertical extent of a lane. */
interface Band {
  readonly y: number;
  readonly height: number;
}

type Countdown = NonNullable<LessonLane["countdown"]>;

/** The approximate width of a character. */
const characterWidth = 6.4;

/** Returns how many session and lease lanes fit below the drawing. */
export function countCountdownLanes(): number {
  if (document.body.classList.contains("presenting") || innerHeight < 760) return 0;
  return innerHeight < 860 ? 1 : 2;
}

/** Returns the lanes of what a lesson names, up to the player's present. */
export function getLessonLanes(player: Player, options: LessonLanesOptions): readonly LessonLane[] {
  return listLessonLanes({
    ...options,
    lanes: player.visibleLanes,
    events: player.events,
    // A countdown's slope would give away when it ends.
    mechanism: options.isGuessing ? undefined : player.mechanism,
    untilMs: player.presentMs,
  });
}

/** Plots the time left on a session or a lease. Where nothing counted, the lane stays empty. */
export function drawCountdown(
  name: string,
  { ramps, maxLeftMs, keepAlives, resetLabel = "etcd restarts and resets it" }: Countdown,
  band: Band,
  scale: TimelineScale,
): Element {
  const { x, fromMs, toMs, presentMs } = scale;
  const bottom = band.y + band.height;
  const visible = ramps.filter(({ startMs, endMs }) => endMs > fromMs && startMs < toMs);
  const point = (ramp: Ramp, atMs: number) =>
    `${x(atMs)} ${bottom - (band.height * getLeftMs(ramp, atMs)) / maxLeftMs}`;
  let [line, area] = ["", ""];
  for (const [index, ramp] of visible.entries()) {
    const [startMs, endMs] = [Math.max(ramp.startMs, fromMs), Math.min(ramp.endMs, toMs)];
    const slope = `${point(ramp, startMs)}L${point(ramp, endMs)}`;
    line += `${visible[index - 1]?.endMs === ramp.startMs ? "L" : "M"}${slope}`;
    area += `M${x(startMs)} ${bottom}L${slope}V${bottom}z`;
  }
  const last = visible.at(-1);
  const hasEndLabel =
    last !== undefined && x(presentMs) - x(last.endMs) < 2 && x(toMs) - x(presentMs) > 40;
  return make(
    "g",
    { class: `countdown ${name}`, "data-lane": name },
    make("path", { d: `M${x(fromMs)} ${bottom}H${x(presentMs)}`, class: "grid" }),
    make("path", { d: area, class: "area" }),
    make("path", { d: line, class: "slope" }),
    ...visible.map((ramp, index) =>
      labelReset(ramp, resetLabel, band.y + 9, { x, fromMs: visible[index - 1]?.endMs ?? fromMs }),
    ),
    ...drawKeepAlives(keepAlives, bottom - 8, scale),
    hasEndLabel &&
      make(
        "text",
        { x: x(presentMs) + 8, y: bottom - 4, class: "small strong" },
        formatLeft(last.endLeftMs),
      ),
  );
}

function getLeftMs({ startMs, endMs, startLeftMs, endLeftMs }: Ramp, atMs: number): number {
  const progress = endMs > startMs ? (atMs - startMs) / (endMs - startMs) : 0;
  return startLeftMs + progress * (endLeftMs - startLeftMs);
}

/** Explains a jump that no keep-alive caused, in the gap between `fromMs` and the jump. */
function labelReset(
  { cause, startMs }: Ramp,
  text: string,
  y: number,
  { x, fromMs }: Pick<TimelineScale, "x" | "fromMs">,
): PageChild {
  const label = [text, "reset"].find(
    ({ length }) => length * characterWidth + 8 < x(startMs) - x(fromMs),
  );
  if (cause !== "reset" || label === undefined) return undefined;
  return make("text", { x: x(startMs) - 6, y, "text-anchor": "end", class: "quiet small" }, label);
}

/** Marks each keep-alive, and labels the first of each kind if there is room. */
function drawKeepAlives(
  keepAlives: Countdown["keepAlives"],
  y: number,
  scale: TimelineScale,
): readonly PageChild[] {
  const { x, presentMs, msPerPixel } = scale;
  const settled = keepAlives.filter(({ state }) => state !== "sent");
  const marks = visibleItems(settled, ({ sentMs }) => sentMs, {
    ...scale,
    msPerPixel: 3 * msPerPixel,
  });
  return marks.flatMap(({ sentMs, state }, index) => {
    const isAnswered = state === "answered";
    const shape = isAnswered ? "m-3-5l9 5-9 5z" : "m-4-4l8 8m0-8l-8 8";
    const room = x(marks[index + 1]?.sentMs ?? presentMs) - x(sentMs) - 18;
    const label =
      marks.findIndex((mark) => mark.state === state) === index &&
      [`keep-alive ${state}`, isAnswered ? "renewed" : state].find(
        ({ length }) => length * characterWidth < room,
      );
    return [
      make("path", { d: `M${x(sentMs)} ${y}${shape}`, class: `keep-alive ${state}` }),
      label && make("text", { x: x(sentMs) + 10, y: y + 4, class: "quiet small" }, label),
    ];
  });
}

/**
 * Marks a node's failed leader checks, and those that passed although its key was gone. The marks
 * sit on the lane's top edge, `y`, clear of its captions.
 */
export function drawLeaderChecks(
  { leaderChecks = [], spans }: LessonLane,
  y: number,
  scale: TimelineScale,
): readonly PageChild[] {
  const isKeyless = (atMs: number) =>
    spans.findLast(({ fromMs }) => fromMs < atMs)?.appearance === "keyless";
  const notable = leaderChecks.filter(
    ({ outcome, atMs }) => outcome !== "leader" || isKeyless(atMs),
  );
  return visibleItems(notable, ({ atMs }) => atMs, scale).map(({ atMs, outcome }) =>
    make("circle", { cx: scale.x(atMs), cy: y, r: 4, class: `leader-check ${outcome}` }),
  );
}
