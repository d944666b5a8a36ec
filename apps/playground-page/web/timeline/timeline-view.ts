import type { TimelineEvent } from "@leaderlab/cluster/state";
import { formatTime } from "../../src/view/format-time.ts";
import type { TimelineLane } from "../../src/view/lanes.ts";
import { make, type PageChild, render } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { drawMarkers, type Marker, markersHeight } from "./markers.ts";
import { getLessonLanes, type LessonLanesOptions } from "./mechanism-lanes.ts";
import { listOutages } from "./outage-bars.ts";
import { bandsHeight, drawBands, type TimelineBands } from "./timeline-bands.ts";
import { drawLanes } from "./timeline-lanes.ts";
import { clearRulerAt, drawRuler } from "./timeline-ruler.ts";
import {
  createScale,
  laneTop,
  type TimelineScale,
  timeAt,
  timeToPixel,
  type VisibleTime,
} from "./timeline-scale.ts";

/** Options for `TimelineView.draw`. */
export interface TimelineOptions {
  readonly onJump: (atMs: number) => void;
  readonly guessMs: number | undefined;
  readonly markers: readonly Marker[] | undefined;
  readonly bands: TimelineBands | undefined;
  /** The event at the cursor and its causes, latest first. */
  readonly causes: readonly TimelineEvent[];
  /** The nodes that have a lane. */
  readonly nodes: ReadonlySet<string>;
  /**
   * Shows only the lanes of nodes and their clients, to leave room for the diagram on a short
   * screen.
   */
  readonly isShort: boolean;
  /** Limits the lanes to what a lesson with lnd nodes names. */
  readonly lesson: LessonLanesOptions | undefined;
}

/** The width to assume before the first layout. */
const defaultWidth = 1030;

/**
 * The timeline, in three layers: the ruler at the back, then the lanes, then causes and the guess.
 * The lanes can have thousands of elements, so they are redrawn only when they change, not when the
 * cursor moves.
 */
export class TimelineView {
  readonly #svg: SVGSVGElement;
  readonly #ruler = make<SVGGElement>("g");
  readonly #lanes = make<SVGGElement>("g");
  readonly #marks = make<SVGGElement>("g");
  readonly #outages = make("div");
  readonly #markers = make<SVGSVGElement>("svg", { class: "markers" });
  /** Cached from a ResizeObserver, because measuring during a draw would force a reflow. */
  #width = defaultWidth;
  /** The cache keys of the layers as last drawn. */
  #lastLanesKey = "";
  #lastMarksKey = "";

  /** `onResize` is called when the timeline's width changes. */
  constructor(svg: SVGSVGElement, onResize: () => void) {
    this.#svg = svg;
    svg.replaceChildren(this.#ruler, this.#lanes, this.#marks);
    svg.parentElement?.before(this.#markers);
    svg.parentElement?.after(this.#outages);
    new ResizeObserver(([entry]) => {
      const width = entry?.contentRect.width || defaultWidth;
      if (width === this.#width) return;
      this.#width = width;
      onResize();
    }).observe(svg);
  }

  /** Converts a screen position to a time. */
  timeAt(clientX: number, time: VisibleTime): number {
    // The timeline is scaled up in presentation mode.
    const { left, width } = this.#svg.getBoundingClientRect();
    return timeAt(this.#width, ((clientX - left) / width) * this.#width, time);
  }

  /** Redraws the layers that have changed. */
  draw(
    player: Player,
    time: VisibleTime,
    { onJump, guessMs, nodes, causes, isShort, markers, bands, lesson }: TimelineOptions,
  ): void {
    const { presentMs, anchor, version } = player;
    const lanesKey = JSON.stringify([
      version,
      presentMs,
      this.#width,
      time,
      [...nodes],
      isShort,
      lesson,
      markers?.length,
      bands?.runs.map(({ lanes }) => lanes.length),
    ]);
    const marksKey = JSON.stringify([
      lanesKey,
      guessMs,
      anchor?.event.seq,
      causes[0]?.seq,
      markers,
    ]);
    if (marksKey === this.#lastMarksKey) return;
    const isVisible = ({ name, kind }: TimelineLane) =>
      kind === "node"
        ? nodes.has(name)
        : !isShort || ["invoices", "client", "payments"].includes(kind);
    const lanes = lesson ? getLessonLanes(player, lesson) : player.visibleLanes.filter(isVisible);
    const height = (bands === undefined ? laneTop(lanes, lanes.length) : bandsHeight(bands)) + 6;
    const scale = createScale(this.#width, time, { presentMs, bottom: height - 4 });
    if (lanesKey !== this.#lastLanesKey) {
      this.#svg.setAttribute("viewBox", `0 0 ${this.#width} ${height}`);
      this.#svg.style.height = `${height}px`;
      render(
        this.#lanes,
        ...(bands === undefined
          ? drawLanes(player, lanes, scale, onJump, markers)
          : drawBands(bands, scale, onJump)),
      );
      render(this.#outages, ...listOutages(player.outages, onJump));
    }
    this.#markers.toggleAttribute("hidden", markers === undefined);
    this.#markers.setAttribute("viewBox", `0 0 ${this.#width} ${markersHeight}`);
    render(this.#markers, ...drawMarkers(markers ?? [], scale, onJump));
    render(this.#ruler, ...drawRuler(scale, anchor?.event.atMs, guessMs));
    render(
      this.#marks,
      ...drawCauses(causes, lanes, scale),
      guessMs !== undefined && drawGuess(guessMs, scale),
    );
    this.#lastLanesKey = lanesKey;
    this.#lastMarksKey = marksKey;
  }

  /** Positions the cursor and updates its label. */
  placeCursor(cursor: HTMLElement, player: Player, time: VisibleTime): void {
    const { cursorMs, isPast } = player;
    const { fromMs, toMs } = time;
    const fraction = (cursorMs - fromMs) / (toMs - fromMs);
    cursor.hidden = fraction < 0 || fraction > 1;
    const cursorX = timeToPixel(this.#width, time, cursorMs);
    const isAtEnd = cursorX > this.#width - 40;
    cursor.style.transform = `translateX(${cursorX}px)`;
    clearRulerAt(this.#ruler, cursor.hidden ? undefined : cursorX - (isAtEnd ? 26 : 0));
    const moment = formatTime(cursorMs, player.anchor?.event.atMs);
    cursor.classList.toggle("at-end", isAtEnd);
    const label = cursor.firstElementChild;
    if (label !== null) label.textContent = isPast || player.anchor ? moment : "now";
  }
}

/** Draws a line from each event to the one that it caused. */
function drawCauses(
  causes: readonly TimelineEvent[],
  lanes: readonly TimelineLane[],
  { x, fromMs, toMs }: TimelineScale,
): readonly PageChild[] {
  const eventPosition = (event: TimelineEvent) => {
    const name = "node" in event ? event.node : "member" in event ? "etcd" : "Oldest key";
    const lane = lanes.findIndex((candidate) => candidate.name === name);
    return [x(event.atMs), laneTop(lanes, lane) + 10] as const;
  };
  return causes.slice(1).flatMap((cause, index) => {
    const effect = causes[index] as TimelineEvent;
    if (effect.atMs < fromMs || cause.atMs > toMs) return [];
    const [[startX, startY], [endX, endY]] = [eventPosition(cause), eventPosition(effect)];
    const bend = Math.min(40, Math.max(12, (endX - startX) / 2));
    const curve = `C${startX + bend} ${startY} ${endX - bend} ${endY} ${endX} ${endY}`;
    return [
      make("path", { d: `M${startX} ${startY}${curve}`, class: "cause" }),
      make("circle", { cx: endX, cy: endY, r: 4, class: "effect" }),
    ];
  });
}

/**
 * Draws the guess marker on the ruler. Its line only extends across the lanes until playback
 * reaches the guessed time.
 */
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
