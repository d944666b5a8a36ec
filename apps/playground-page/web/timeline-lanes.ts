import type { Outage } from "@leaderlab/cluster/state";
import { formatSpan } from "../src/view/format-time.ts";
import {
  type LaneSpan,
  type TimelineLane,
  visibleMoments,
  visibleSpans,
  withOutages,
} from "../src/view/lanes.ts";
import { make, type PageChild } from "./elements.ts";
import { drawOutages } from "./outage-bars.ts";
import { drawPaymentMarks } from "./payment-marks.ts";
import type { Player } from "./player.ts";
import { lanesTop, laneTop, type TimelineScale } from "./timeline-scale.ts";

/** The least width of what must not vanish. */
const minWidth = 2.5;
/** What is narrower has no words and no frame in a lane with many spans: they share an element for each look. */
const thinWidth = 12;
const manySpans = 60;
/** The width of an action's mark. */
const markWidth = 10;
/** With more actions than this, their lines would hide the lanes. */
const mostLines = 40;
/** About the width of a letter. */
const letterWidth = 7;

/** What happened: the lanes, what was done, and what went wrong. */
export function drawLanes(
  player: Player,
  lanes: readonly TimelineLane[],
  scale: TimelineScale,
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  const { x, toMs, presentMs, bottom } = scale;
  const payments = lanes.findIndex(({ kind }) => kind === "payments");
  const outages = visibleTimes(player.outages, scale);
  return [
    ...drawIncidents(player, outages, lanes, scale),
    make("rect", {
      x: x(presentMs),
      y: lanesTop - 6,
      width: Math.max(0, x(toMs) - x(presentMs)),
      height: bottom - lanesTop + 6,
      class: "unknown",
    }),
    ...lanes.flatMap((lane, index) =>
      drawLane(lane, laneTop(lanes, index), scale, { outages, onJump }),
    ),
    ...(payments < 0
      ? []
      : drawPaymentMarks(player.lanes.payments, laneTop(lanes, payments), scale, onJump)),
    ...drawActions(player.actions, scale, onJump),
  ];
}

/** Those that can be seen and told apart; one that began earlier may last into what is visible. */
function visibleTimes<Time extends Pick<Outage, "fromMs" | "toMs">>(
  times: readonly Time[],
  scale: TimelineScale,
): readonly Time[] {
  let drawnX = Number.NEGATIVE_INFINITY;
  return times.filter(({ fromMs, toMs = scale.presentMs }) => {
    const isHidden =
      toMs < scale.fromMs || fromMs > scale.toMs || scale.x(toMs) < drawnX + minWidth;
    if (!isHidden) drawnX = scale.x(toMs);
    return !isHidden;
  });
}

/** Writes labels into a row from left to right, within its edges; one that would touch the last one is left out. */
function labelRow(y: number, look: string, { x, toMs }: TimelineScale) {
  let freeX = 0;
  return (middle: number, words: string): PageChild => {
    const half = (words.length * letterWidth) / 2;
    const at = Math.max(half, Math.min(middle, x(toMs) + 10 - half));
    if (at - half < freeX) return undefined;
    freeX = at + half + letterWidth;
    return make("text", { x: at, y, "text-anchor": "middle", class: look }, words);
  };
}

/** Two leaders; and no leader, where no red bar says what that meant for invoices. */
function drawIncidents(
  player: Player,
  outages: readonly Outage[],
  lanes: readonly TimelineLane[],
  scale: TimelineScale,
) {
  const { x, bottom, presentMs } = scale;
  const top = lanes[0]?.kind === "invoices" ? laneTop(lanes, 1) - 5 : 32;
  const label = labelRow(25, "bad strong small", scale);
  return visibleTimes(player.lanes.incidents, scale).flatMap(
    ({ window, fromMs, toMs = presentMs }) => {
      const covers = (outage: Outage) => outage.fromMs < toMs && (outage.toMs ?? presentMs) >= toMs;
      if (window === "noLeader" && outages.some(covers)) return [];
      const width = Math.max(minWidth, x(toMs) - x(fromMs));
      const words = window === "overlap" ? "two leaders" : "no leader";
      return [
        make("rect", {
          x: x(fromMs),
          y: top,
          width,
          height: bottom - top,
          class: "incident-ground",
        }),
        make("rect", { x: x(fromMs), y: 29, width, height: 4, class: "incident-bar" }),
        (width > 40 || window === "overlap") &&
          label(x(fromMs) + width / 2, `${words} ${formatSpan(toMs - fromMs)}`),
      ];
    },
  );
}

function drawActions(
  actions: Player["actions"],
  scale: TimelineScale,
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  const { x, bottom } = scale;
  const moments = visibleMoments(actions, ({ event }) => event.atMs, scale);
  const lines = moments.map(({ event }) => `M${x(event.atMs)} 56V${bottom}`).join("");
  const label = labelRow(10, "strong small", scale);
  let lastMark = Number.NEGATIVE_INFINITY;
  const marks = moments.map(({ event, words }) => {
    const at = x(event.atMs);
    if (at - lastMark < markWidth) return undefined;
    lastMark = at;
    return make(
      "g",
      { class: "deed-mark", onclick: () => onJump(event.atMs) },
      make("title", {}, words),
      make("path", { d: `M${at - markWidth / 2} 28h${markWidth}l-5 7z` }),
      label(at, words),
    );
  });
  return [moments.length <= mostLines && make("path", { d: lines, class: "deed" }), ...marks];
}

/** One lane with its name, from `y` down. */
export function drawLane(
  lane: TimelineLane,
  y: number,
  scale: TimelineScale,
  {
    outages,
    onJump,
  }: { readonly outages: readonly Outage[]; readonly onJump?: (atMs: number) => void },
): readonly PageChild[] {
  const { x, toMs, presentMs } = scale;
  if (lane.kind === "invoices") {
    return [
      drawName(lane, y + 5, scale),
      make("path", { d: `M0 ${y + 35}H${x(toMs)}`, class: "grid" }),
      make(
        "g",
        { "data-lane": lane.name },
        ...drawMarks(lane, y + 5, scale),
        ...drawOutages(outages, y, scale, onJump),
      ),
    ];
  }
  const visible = visibleSpans(withOutages(visibleSpans(lane.spans, scale), outages), scale);
  const thin = new Map<LaneSpan["look"], string>();
  const spans = visible.map((span) => {
    const endMs = Math.min(presentMs, span.toMs ?? presentMs, toMs);
    if (endMs < scale.fromMs) return undefined;
    const startX = x(span.fromMs);
    const width = Math.max(minWidth, x(endMs) - startX);
    if (visible.length < manySpans || width >= thinWidth) return drawSpan(span, startX, y, width);
    if (span.look === "dead") return undefined;
    const isLine = isThinLine(span.look);
    const shape = isLine ? `M${startX} ${y + 9}h${width}v2h${-width}z` : bar(startX, y, width);
    thin.set(span.look, (thin.get(span.look) ?? "") + shape);
    return undefined;
  });
  const bars = [...thin].map(([look, d]) => make("path", { d, class: `thin ${look}` }));
  return [
    drawName(lane, y, scale),
    make("g", { "data-lane": lane.name }, ...spans, ...bars),
    ...drawMarks(lane, y, scale),
  ];
}

function drawName({ name, kind }: TimelineLane, y: number, { x, fromMs }: TimelineScale): Element {
  const letters = Math.floor(x(fromMs) / 8);
  const isMain = kind === "node" || kind === "invoices" || kind === "payments";
  const shown = name.length > letters ? `${name.slice(0, letters - 1)}…` : name;
  return make("text", { x: 2, y: y + 15, class: isMain ? "strong" : "quiet" }, shown);
}

function bar(x: number, y: number, width: number): string {
  return `M${x} ${y}h${width}v20h${-width}z`;
}

/** The moments of a lane: those of one kind share an element. */
function drawMarks(lane: TimelineLane, y: number, scale: TimelineScale): readonly Element[] {
  const marks = visibleMoments(lane.marks, ({ atMs }) => atMs, scale);
  const shapes = new Map<string, string>();
  for (const { atMs, isGood } of marks) {
    const at = scale.x(atMs);
    const look = isGood ? "good" : "ended";
    const cross = `M${at - 4.5} ${y + 5.5}l9 9M${at + 4.5} ${y + 5.5}l-9 9`;
    shapes.set(look, (shapes.get(look) ?? "") + (isGood ? `M${at} ${y + 5}v10` : cross));
  }
  return [...shapes].map(([look, d]) => make("path", { d, class: `mark ${look}` }));
}

function isThinLine(look: LaneSpan["look"]): boolean {
  return look === "waits" || look === "runs" || look === "stranded";
}

/** A thin line for a node that waits, a bar for everything else. */
function drawSpan({ look, words }: LaneSpan, x: number, y: number, width: number): Element {
  const text =
    width > words.length * 7 + 14 && words !== ""
      ? make("text", { x: x + 8, y: y + 15, class: "small span-words" }, words)
      : undefined;
  if (look === "dead") return make("g", {});
  if (isThinLine(look)) {
    return make(
      "g",
      { class: `span ${look}` },
      make("path", { d: `M${x} ${y + 10}h${width}` }),
      text,
    );
  }
  return make(
    "g",
    { class: `span ${look}` },
    make("rect", { x, y, width, height: 20, rx: 3 }),
    text,
  );
}
