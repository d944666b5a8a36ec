import type { Outage } from "@leaderlab/cluster/state";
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
import type { Marker } from "./markers.ts";
import { drawCountdown, drawLeaderChecks } from "./mechanism-lanes.ts";
import { drawOutages } from "./outage-bars.ts";
import { drawPaymentMarks } from "./payment-marks.ts";
import { lanesTop, laneTop, type TimelineScale } from "./timeline-scale.ts";

/** The minimum width of anything that must stay visible. */
const minWidth = 2.5;
/**
 * In a lane with many spans, spans narrower than this lose their caption and border, and are merged
 * into one path per appearance.
 */
const thinWidth = 12;
const minSpansToMerge = 60;
/** The width of an action's marker. */
const markWidth = 10;
/** With more actions than this, their vertical lines would hide the lanes. */
const maxActionLines = 40;
/** The approximate width of a character. */
const characterWidth = 7;

/** Draws the lanes, the user's actions and the incidents. */
export function drawLanes(
  player: Player,
  lanes: readonly TimelineLane[],
  scale: TimelineScale,
  onJump: (atMs: number) => void,
  markers?: readonly Marker[],
): readonly PageChild[] {
  const { x, toMs, presentMs, bottom } = scale;
  const times = markers?.map(({ atMs }) => atMs) ?? player.actions.map(({ event }) => event.atMs);
  const lines = visibleItems(times, (atMs) => atMs, scale).map(
    (atMs) => `M${x(atMs)} 56V${bottom}`,
  );
  const payments = lanes.findIndex(({ kind }) => kind === "payments");
  const outages = visiblePeriods(player.outages, scale);
  return [
    ...drawIncidents(player, outages, lanes, scale),
    make("rect", {
      x: x(presentMs),
      y: lanesTop - 6,
      width: Math.max(0, x(toMs) - x(presentMs)),
      height: bottom - lanesTop + 6,
      class: "unknown",
    }),
    lines.length <= maxActionLines &&
      make("path", { d: lines.join(""), class: markers ? "deed faint" : "deed" }),
    ...lanes.flatMap((lane, index) =>
      drawLane(lane, laneTop(lanes, index), scale, { outages, onJump }),
    ),
    ...(payments < 0
      ? []
      : drawPaymentMarks(player.lanes.payments, laneTop(lanes, payments), scale, onJump)),
    ...(markers === undefined ? drawActions(player.actions, scale, onJump) : []),
  ];
}

/** Returns the periods that overlap the visible range and are far enough apart to distinguish. */
export function visiblePeriods<Period extends Pick<Outage, "fromMs" | "toMs">>(
  periods: readonly Period[],
  scale: TimelineScale,
): readonly Period[] {
  let drawnX = Number.NEGATIVE_INFINITY;
  return periods.filter(({ fromMs, toMs = scale.presentMs }) => {
    const isHidden =
      toMs < scale.fromMs || fromMs > scale.toMs || scale.x(toMs) < drawnX + minWidth;
    if (!isHidden) drawnX = scale.x(toMs);
    return !isHidden;
  });
}

/**
 * Returns a function that places labels in a row from left to right, omitting any that would
 * overlap.
 */
function createLabelRow(y: number, appearance: string, { x, toMs }: TimelineScale) {
  let freeX = 0;
  return (middle: number, caption: string): PageChild => {
    const halfWidth = (caption.length * characterWidth) / 2;
    const centreX = Math.max(halfWidth, Math.min(middle, x(toMs) + 10 - halfWidth));
    if (centreX - halfWidth < freeX) return undefined;
    freeX = centreX + halfWidth + characterWidth;
    return make("text", { x: centreX, y, "text-anchor": "middle", class: appearance }, caption);
  };
}

/** Highlights periods with two leaders, and leaderless periods that no outage bar covers. */
function drawIncidents(
  player: Player,
  outages: readonly Outage[],
  lanes: readonly TimelineLane[],
  scale: TimelineScale,
) {
  const { x, bottom, presentMs } = scale;
  const top = lanes[0]?.kind === "invoices" ? laneTop(lanes, 1) - 5 : 32;
  const label = createLabelRow(25, "bad strong small", scale);
  return visiblePeriods(player.cast?.incidents ?? player.lanes.incidents, scale).flatMap(
    ({ window, fromMs, toMs = presentMs }) => {
      const covers = (outage: Outage) => outage.fromMs < toMs && (outage.toMs ?? presentMs) >= toMs;
      if (window === "noLeader" && outages.some(covers)) return [];
      const width = Math.max(minWidth, x(toMs) - x(fromMs));
      const caption = window === "overlap" ? "split brain:" : "no leader:";
      return [
        make("rect", {
          x: x(fromMs),
          y: top,
          width,
          height: bottom - top,
          class: "incident-ground",
        }),
        make("rect", { x: x(fromMs), y: 29, width, height: 4, class: "incident-bar" }),
        (width > 40 || (window === "overlap" && toMs > fromMs)) &&
          label(x(fromMs) + width / 2, `${caption} ${formatDuration(toMs - fromMs)}`),
      ];
    },
  );
}

/** Draws a marker and a label for each action, above the ruler. */
export function drawActions(
  actions: Player["actions"],
  scale: TimelineScale,
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  const { x } = scale;
  const visibleActions = visibleItems(actions, ({ event }) => event.atMs, scale);
  const label = createLabelRow(10, "strong small", scale);
  let lastMarkX = Number.NEGATIVE_INFINITY;
  return visibleActions.map(({ event, caption }) => {
    const centreX = x(event.atMs);
    if (centreX - lastMarkX < markWidth) return undefined;
    lastMarkX = centreX;
    return make(
      "g",
      { class: "deed-mark", onclick: () => onJump(event.atMs) },
      make("title", {}, caption),
      make("path", { d: `M${centreX - markWidth / 2} 28h${markWidth}l-5 7z` }),
      label(centreX, caption),
    );
  });
}

/** Draws one lane and its name, with its top at `y`. */
export function drawLane(
  lane: LessonLane,
  y: number,
  scale: TimelineScale,
  {
    outages,
    onJump,
  }: { readonly outages: readonly Outage[]; readonly onJump?: (atMs: number) => void },
): readonly PageChild[] {
  const { x, toMs } = scale;
  if (lane.kind === "invoices") {
    return [
      drawName(lane, y + 5, scale),
      make("path", { d: `M0 ${y + 35}H${x(toMs)}`, class: "grid" }),
      make(
        "g",
        { "data-lane": lane.name },
        ...drawSpans(lane.spans, y + 5, scale),
        ...drawMarks(lane, y + 5, scale),
        ...drawOutages(outages, y, scale, onJump),
      ),
    ];
  }
  if (lane.countdown !== undefined) {
    return [
      make("text", { x: 14, y: y + 22, class: "quiet" }, lane.name),
      drawCountdown(lane.name, lane.countdown, { y, height: 34 }, scale),
    ];
  }
  const spans = withOutages(visibleSpans(lane.spans, scale), listOwnOutages(lane, outages));
  return [
    drawName(lane, y, scale),
    make("g", { "data-lane": lane.name }, ...drawSpans(spans, y, scale)),
    ...drawMarks(lane, y, scale),
    ...drawLeaderChecks(lane, y, scale),
  ];
}

function drawSpans(
  all: readonly LaneSpan[],
  y: number,
  scale: TimelineScale,
): readonly PageChild[] {
  const { x, toMs, presentMs } = scale;
  const visible = visibleSpans(all, scale);
  const thinPaths = new Map<LaneSpan["appearance"], string>();
  const spans = visible.map((span) => {
    const endMs = Math.min(presentMs, span.toMs ?? presentMs, toMs);
    if (endMs < scale.fromMs) return undefined;
    const startX = x(span.fromMs);
    const width = Math.max(minWidth, x(endMs) - startX);
    if (visible.length < minSpansToMerge || width >= thinWidth)
      return drawSpan(span, startX, y, width);
    if (span.appearance === "dead") return undefined;
    const isLine = isThinLine(span.appearance);
    const shape = isLine ? `M${startX} ${y + 9}h${width}v2h${-width}z` : bar(startX, y, width);
    thinPaths.set(span.appearance, (thinPaths.get(span.appearance) ?? "") + shape);
    return undefined;
  });
  const bars = [...thinPaths].map(([appearance, d]) =>
    make("path", { d, class: `thin ${appearance}` }),
  );
  return [...spans, ...bars];
}

function drawName({ name, kind }: TimelineLane, y: number, { x, fromMs }: TimelineScale): Element {
  const isName = kind === "node" || kind === "client";
  const isMain = kind === "invoices" || kind === "payments";
  const maxCharacters = Math.floor(x(fromMs) / (isName ? 8 : characterWidth));
  // Names tend to differ at their end, so a long one loses its middle.
  const label =
    name.length > maxCharacters ? `${name.slice(0, maxCharacters - 5)}…${name.slice(-4)}` : name;
  return make(
    "text",
    { x: 2, y: y + 15, class: isName ? "mono strong" : isMain ? "strong" : "quiet" },
    label,
  );
}

function bar(x: number, y: number, width: number): string {
  return `M${x} ${y}h${width}v20h${-width}z`;
}

/** Draws a lane's marks, with one path per kind. */
export function drawMarks(lane: TimelineLane, y: number, scale: TimelineScale): readonly Element[] {
  const marks = visibleItems(lane.marks, ({ atMs }) => atMs, scale);
  const shapes = new Map<string, string>();
  for (const { atMs, isSuccess } of marks) {
    const centreX = scale.x(atMs);
    const appearance = isSuccess ? "good" : "ended";
    const cross = `M${centreX - 4.5} ${y + 5.5}l9 9M${centreX + 4.5} ${y + 5.5}l-9 9`;
    shapes.set(
      appearance,
      (shapes.get(appearance) ?? "") + (isSuccess ? `M${centreX} ${y + 5}v10` : cross),
    );
  }
  return [...shapes].map(([appearance, d]) => make("path", { d, class: `mark ${appearance}` }));
}

function isThinLine(appearance: LaneSpan["appearance"]): boolean {
  return appearance === "waits" || appearance === "runs" || appearance === "stranded";
}

/** Draws a standby as a thin line, and anything else as a bar. */
function drawSpan({ appearance, caption }: LaneSpan, x: number, y: number, width: number): Element {
  const fitting = [caption, ...(shortCaptions[caption] ?? [])].find(
    ({ length }) => width > length * 6.6 + 14,
  );
  const text = fitting && make("text", { x: x + 8, y: y + 15, class: "small span-words" }, fitting);
  if (appearance === "dead") return make("g", {});
  if (isThinLine(appearance)) {
    return make(
      "g",
      { class: `span ${appearance}` },
      make("path", { d: `M${x} ${y + 10}h${width}` }),
      text,
    );
  }
  return make(
    "g",
    { class: `span ${appearance}` },
    make("rect", { x, y, width, height: 20, rx: 3 }),
    text,
  );
}
