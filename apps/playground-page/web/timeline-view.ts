import type { TimelineEvent } from "@leaderlab/cluster/state";
import { formatMoment } from "../src/view/format-time.ts";
import type { TimelineLane } from "../src/view/lanes.ts";
import { fill, make, type PageChild } from "./elements.ts";
import { listOutages } from "./outage-bars.ts";
import type { Player } from "./player.ts";
import { drawLanes } from "./timeline-lanes.ts";
import { clearRulerAt, drawRuler } from "./timeline-ruler.ts";
import {
  laneTop,
  pixelOf,
  scaleOf,
  type TimelineScale,
  timeAt,
  type VisibleTime,
} from "./timeline-scale.ts";

/** What the timeline needs beyond the run. */
export interface TimelineOptions {
  readonly onJump: (atMs: number) => void;
  readonly guessMs: number | undefined;
  /** The event at the cursor and its causes, the latest first. */
  readonly causes: readonly TimelineEvent[];
  /** The nodes that have a lane. */
  readonly nodes: ReadonlySet<string>;
  /** Only nodes and their customers have lanes, so that the drawing has enough room on a low screen. */
  readonly isShort: boolean;
}

/** The width before the page is laid out. */
const usualWidth = 1030;

/**
 * The timeline. It has three layers: behind the lanes the ruler, before them causes and the guess. The lanes may have
 * thousands of elements, and are drawn again only when they change, not when the cursor moves.
 */
export class TimelineView {
  readonly #svg: SVGSVGElement;
  readonly #ruler = make<SVGGElement>("g");
  readonly #lanes = make<SVGGElement>("g");
  readonly #marks = make<SVGGElement>("g");
  readonly #outages = make("div");
  /** Measured when it changes: to ask for it while the page is drawn would lay the page out once more. */
  #width = usualWidth;
  /** What the layers were drawn for. */
  #drawnLanes = "";
  #drawnMarks = "";

  /** `onResize` is called when the timeline has another width. */
  constructor(svg: SVGSVGElement, onResize: () => void) {
    this.#svg = svg;
    svg.replaceChildren(this.#ruler, this.#lanes, this.#marks);
    svg.parentElement?.after(this.#outages);
    new ResizeObserver(([entry]) => {
      const width = entry?.contentRect.width || usualWidth;
      if (width === this.#width) return;
      this.#width = width;
      onResize();
    }).observe(svg);
  }

  /** The time at a place on the screen. */
  timeAt(clientX: number, time: VisibleTime): number {
    // On a projector the timeline is enlarged.
    const { left, width } = this.#svg.getBoundingClientRect();
    return timeAt(this.#width, ((clientX - left) / width) * this.#width, time);
  }

  /** Draws what has changed. */
  draw(
    player: Player,
    time: VisibleTime,
    { onJump, guessMs, nodes, causes, isShort }: TimelineOptions,
  ): void {
    const { presentMs, anchor, version } = player;
    const lanesNow = JSON.stringify([version, presentMs, this.#width, time, [...nodes], isShort]);
    const marksNow = JSON.stringify([lanesNow, guessMs, anchor?.event.seq, causes[0]?.seq]);
    if (marksNow === this.#drawnMarks) return;
    const lanes = player.lanes.all.filter(({ name, kind }) =>
      kind === "node"
        ? nodes.has(name)
        : !isShort || ["invoices", "client", "payments"].includes(kind),
    );
    const height = laneTop(lanes, lanes.length) + 6;
    const scale = scaleOf(this.#width, time, { presentMs, bottom: height - 4 });
    if (lanesNow !== this.#drawnLanes) {
      this.#svg.setAttribute("viewBox", `0 0 ${this.#width} ${height}`);
      this.#svg.style.height = `${height}px`;
      fill(this.#lanes, ...drawLanes(player, lanes, scale, onJump));
      fill(this.#outages, ...listOutages(player.outages, onJump));
    }
    fill(this.#ruler, ...drawRuler(scale, anchor?.event.atMs, guessMs));
    fill(
      this.#marks,
      ...drawCauses(causes, lanes, scale),
      guessMs !== undefined && drawGuess(guessMs, scale),
    );
    this.#drawnLanes = lanesNow;
    this.#drawnMarks = marksNow;
  }

  /** Puts the cursor over the timeline: a line, and its time. */
  placeCursor(cursor: HTMLElement, player: Player, time: VisibleTime): void {
    const { cursorMs, isPast } = player;
    const { fromMs, toMs } = time;
    const share = (cursorMs - fromMs) / (toMs - fromMs);
    cursor.hidden = share < 0 || share > 1;
    const at = pixelOf(this.#width, time, cursorMs);
    const isAtEnd = at > this.#width - 40;
    cursor.style.transform = `translateX(${at}px)`;
    clearRulerAt(this.#ruler, cursor.hidden ? undefined : at - (isAtEnd ? 26 : 0));
    const moment = formatMoment(cursorMs, player.anchor?.event.atMs);
    cursor.classList.toggle("at-end", isAtEnd);
    const label = cursor.firstElementChild;
    if (label !== null) label.textContent = isPast || player.anchor ? moment : "now";
  }
}

/** A line from each event to the one that it led to. */
function drawCauses(
  causes: readonly TimelineEvent[],
  lanes: readonly TimelineLane[],
  { x, fromMs, toMs }: TimelineScale,
): readonly PageChild[] {
  const placeOf = (event: TimelineEvent) => {
    const name = "node" in event ? event.node : "member" in event ? "etcd" : "first key";
    const lane = lanes.findIndex((one) => one.name === name);
    return [x(event.atMs), laneTop(lanes, lane) + 10] as const;
  };
  return causes.slice(1).flatMap((cause, index) => {
    const effect = causes[index] as TimelineEvent;
    if (effect.atMs < fromMs || cause.atMs > toMs) return [];
    const [[startX, startY], [endX, endY]] = [placeOf(cause), placeOf(effect)];
    const bend = Math.min(40, Math.max(12, (endX - startX) / 2));
    const curve = `C${startX + bend} ${startY} ${endX - bend} ${endY} ${endX} ${endY}`;
    return [
      make("path", { d: `M${startX} ${startY}${curve}`, class: "cause" }),
      make("circle", { cx: endX, cy: endY, r: 4, class: "effect" }),
    ];
  });
}

/** The flag stands on the ruler. Its line runs through the lanes only while they are empty there, and cuts no words. */
function drawGuess(atMs: number, { x, presentMs, toMs, bottom }: TimelineScale): Element {
  const y = laneTop([], 0);
  const middle = Math.min(x(atMs), x(toMs) - 32);
  return make(
    "g",
    { class: "guess" },
    make("path", { d: `M${x(atMs)} ${y - 6}V${atMs > presentMs ? bottom : y + 4}` }),
    make("rect", { x: middle - 42, y: y - 28, width: 84, height: 22, rx: 4 }),
    make(
      "text",
      { x: middle, y: y - 13, "text-anchor": "middle", class: "strong small" },
      "your guess",
    ),
  );
}
