import { formatSeconds } from "@leaderlab/clock";
import type { LessonLane } from "../../src/mechanism/drawing/lesson-lanes.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import {
  type LaneSpan,
  listOwnOutages,
  shortCaptions,
  type TimelineLane,
  visibleItems,
  visibleSpans,
  withOutages,
} from "../../src/view/lanes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { drawMarkers, markersHeight } from "../timeline/markers.ts";
import { drawCountdown, drawLeaderChecks, getLessonLanes } from "../timeline/mechanism-lanes.ts";
import { drawMarks } from "../timeline/timeline-lanes.ts";
import type { TimelineScale } from "../timeline/timeline-scale.ts";
import type { QuestionSession } from "./question-session.ts";
import { stepLayout } from "./step.ts";

/** The widest column of text, and the paddings between it and the lanes. */
const maxColumnWidth = 560;
const padding = 54;
const labelWidth = 64;
const rowHeight = 32;
const barHeight = 26;
const markerHeight = 32;
const characterWidth = 6.4;
const rulerSeconds = [2, 5, 10, 20, 30, 60, 120, 300, 600, 1800];

/**
 * Draws the timeline for phones, and nothing in other layouts. It shows the lanes in `names`, or else
 * those that the lesson's moments name. A touch sets the guess, pauses the run or seeks.
 */
export function drawSmallLanes(session: QuestionSession, names?: readonly string[]): PageChild {
  if (stepLayout() !== "phone") return undefined;
  const { player, time, guessMarkerMs, stopMs } = session;
  const width = Math.min(innerWidth, maxColumnWidth) - padding;
  const lanes = chooseLanes(session, names);
  const { markers = [] } = session;
  const guessTop = session.isPickingTime || guessMarkerMs !== undefined ? markerHeight : 2;
  const top = guessTop + (markers.length > 0 ? markersHeight : 0);
  const bottom = top + Math.max(1, lanes.length) * rowHeight;
  const msPerPixel = (time.toMs - time.fromMs) / (width - labelWidth);
  const x = (ms: number) =>
    Math.min(width, labelWidth + Math.max(0, ms - time.fromMs) / msPerPixel);
  const scale = { ...time, x, msPerPixel, bottom, presentMs: player.presentMs };
  const onPointer = (event: Event) => {
    const { clientX, buttons, type, currentTarget } = event as PointerEvent;
    if (type === "pointermove" && buttons === 0) return;
    const box = (currentTarget as Element).getBoundingClientRect();
    const atMs =
      time.fromMs + (((clientX - box.left) / box.width) * width - labelWidth) * msPerPixel;
    // Blur the guess field, which would otherwise keep showing the old value.
    document.querySelector<HTMLElement>("input:focus")?.blur();
    if (session.isPickingTime) session.mark(atMs);
    else if (session.playbackProgress >= 1) player.seek(atMs);
    else if (type !== "pointerdown") return;
    else if (session.playback === undefined) session.toggle();
    else player.setPlaying(false);
  };
  const presentX = x(player.presentMs);
  const svg = make(
    "svg",
    {
      viewBox: `0 0 ${width} ${bottom + 18}`,
      "aria-hidden": "true",
      onpointerdown: onPointer,
      onpointermove: onPointer,
    },
    make("rect", {
      x: presentX,
      y: top,
      width: width - presentX,
      height: bottom - top,
      class: "unknown",
    }),
    drawRuler(scale, stopMs, top),
    make("g", { transform: `translate(0 ${guessTop})` }, ...drawMarkers(markers, scale)),
    player.isPast && make("path", { d: `M${x(player.cursorMs)} ${top}V${bottom}`, class: "cause" }),
    ...lanes.map((lane, row) =>
      make(
        "g",
        { transform: `translate(0 ${top + 3 + row * rowHeight})` },
        make(
          "text",
          { y: 17, class: lane.kind === "node" ? "quiet node-name" : "quiet" },
          lane.name,
        ),
        ...drawLane(lane, player, scale),
      ),
    ),
    guessMarkerMs !== undefined && drawGuessMarker(session, x(guessMarkerMs), scale),
  );
  return make("div", { class: "small-lanes" }, svg);
}

function chooseLanes(
  { player, parts = [], phase }: QuestionSession,
  names: readonly string[] | undefined,
): readonly LessonLane[] {
  const allLanes = player.visibleLanes;
  if (names !== undefined) return allLanes.filter(({ name }) => names.includes(name));
  if (player.cast === undefined && parts.length > 0)
    return getLessonLanes(player, { parts, isGuessing: phase === "guess", maxCountdowns: 2 });
  const hasClients = allLanes.some(({ kind }) => kind === "client");
  const kinds = hasClients ? ["countdown", "members", "client"] : ["invoices", "etcd"];
  return allLanes.filter(({ kind }) => kinds.includes(kind));
}

function drawRuler(
  { x, fromMs, toMs, msPerPixel, bottom }: TimelineScale,
  zeroMs: number,
  top: number,
): Element {
  const step = rulerSeconds.find((seconds) => (seconds * 1000) / msPerPixel >= 52) ?? 3600;
  const ruler = make("g");
  for (
    let seconds = step * Math.ceil((fromMs - zeroMs) / 1000 / step);
    zeroMs + seconds * 1000 <= toMs;
    seconds += step
  ) {
    const markerX = x(zeroMs + seconds * 1000);
    const label = (step > 60 ? `${seconds / 60} min` : `${seconds} s`).replace("-", "−");
    ruler.append(
      make("path", { d: `M${markerX} ${top}V${bottom}`, class: "grid" }),
      make(
        "text",
        {
          x: Math.min(markerX, x(toMs) - 12),
          y: bottom + 15,
          "text-anchor": "middle",
          class: "quiet",
        },
        label,
      ),
    );
  }
  return ruler;
}

function drawInvoices(
  { marks }: TimelineLane,
  { outages }: Player,
  scale: TimelineScale,
): readonly PageChild[] {
  const ticks = visibleItems(
    marks.filter(({ isSuccess }) => isSuccess),
    ({ atMs }) => atMs,
    scale,
  );
  return [
    ...outages.map(({ fromMs, failedMs, toMs }, index) => {
      // Leave a gap between adjacent bars, which would otherwise hide the invoice between them.
      const startMs = outages[index - 1]?.toMs === fromMs ? failedMs : fromMs;
      const duration = formatDuration((toMs ?? scale.presentMs) - fromMs);
      return drawBar(
        { fromMs: startMs, toMs },
        "outage",
        [`downtime: ${duration}`, duration],
        scale,
      );
    }),
    make("path", {
      d: ticks.map(({ atMs }) => `M${scale.x(atMs)} 5v16`).join(""),
      class: "mark good",
    }),
  ];
}

function drawPayments({ events }: Player, { x }: TimelineScale): readonly PageChild[] {
  return events
    .filter((event) => event.kind === "paymentEnded")
    .map(({ atMs, isSettled }) =>
      make(
        "text",
        { x: x(atMs) - 4, y: 17, class: isSettled ? "strong" : "strong bad" },
        isSettled ? "● paid" : "✕ refused",
      ),
    );
}

function drawLane(lane: LessonLane, player: Player, scale: TimelineScale): readonly PageChild[] {
  if (lane.countdown !== undefined)
    return [drawCountdown(lane.name, lane.countdown, { y: 0, height: barHeight }, scale)];
  if (lane.kind === "invoices") return drawInvoices(lane, player, scale);
  if (lane.kind === "payments") return drawPayments(player, scale);
  if (lane.spans.length === 0) return drawMarks(lane, 3, scale);
  const spans = visibleSpans(withOutages(lane.spans, listOwnOutages(lane, player.outages)), scale);
  return [
    ...spans.map((span) => drawBar(span, span.appearance, labelCandidates(span), scale)),
    ...drawLeaderChecks(lane, 0, scale),
  ];
}

/** Returns a span's caption, followed by shorter alternatives. */
function labelCandidates({ appearance, caption }: LaneSpan): readonly string[] {
  if (appearance === "dead") return ["down"];
  if (caption in shortCaptions) return [caption, ...(shortCaptions[caption] ?? [])];
  if (appearance === "starting" && caption === "") return ["taking over"];
  if (caption.startsWith("ready: ")) return [caption, caption.replace("ready: ", "")];
  const withoutKey = caption.replace(/ \w+ =| “.*”$/, "");
  return [
    caption,
    withoutKey,
    ...[/,.*/, /[:,].*/, /.*= /].map((part) => caption.replace(part, "")),
  ];
}

/** Draws a bar with the first label that fits. */
function drawBar(
  { fromMs, toMs }: Pick<LaneSpan, "fromMs" | "toMs">,
  appearance: string,
  labels: readonly string[],
  { x, presentMs }: TimelineScale,
): PageChild {
  const length = x(toMs ?? presentMs) - x(fromMs);
  if (length <= 0) return undefined;
  const label = labels.find((caption) => caption.length * characterWidth + 8 <= length);
  return make(
    "g",
    { "data-small": appearance },
    make("rect", { x: x(fromMs), width: length, height: barHeight, rx: 3 }),
    make("text", { x: x(fromMs) + 6, y: 17 }, label),
  );
}

/**
 * Draws the guess marker. Once the guess is submitted, the marker's line stops above the lanes so
 * that it does not cross any text.
 */
function drawGuessMarker(
  { isPickingTime, guess }: QuestionSession,
  markerX: number,
  { x, toMs, bottom }: TimelineScale,
): Element {
  const middle = Math.min(markerX, x(toMs) - 43);
  return make(
    "g",
    { class: "guess" },
    make("path", { d: `M${markerX} 24V${isPickingTime ? bottom : markerHeight + 3}` }),
    make("rect", { x: middle - 42, y: 1, width: 84, height: 23, rx: 5 }),
    make(
      "text",
      { x: middle, y: 17, "text-anchor": "middle", class: "strong" },
      isPickingTime ? "your guess" : `you: ${formatSeconds(Number(guess))}`,
    ),
  );
}
