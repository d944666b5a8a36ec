import { formatSeconds } from "@leaderlab/clock";
import { Fragment, type TargetedPointerEvent } from "preact";
import type { LessonLane } from "../../src/mechanism/drawing/lesson-lanes.ts";
import { formatPeriod } from "../../src/view/format-time.ts";
import {
  type LaneSpan,
  listOwnOutages,
  shortCaptions,
  visibleItems,
  visibleSpans,
  withOutages,
} from "../../src/view/lanes.ts";
import { isAlreadyPaid } from "../../src/view/money-view.ts";
import { findFitting } from "../drawing/fit-text.ts";
import type { Player } from "../player/player.ts";
import { LaneMarks } from "../timeline/lane.tsx";
import { Markers, markersHeight } from "../timeline/markers.tsx";
import { CountdownGraph, getLessonLanes, LeaderChecks } from "../timeline/mechanism-lanes.tsx";
import { listTicks } from "../timeline/ruler.tsx";
import { Future } from "../timeline/run-lanes.tsx";
import type { LanePosition, TimelineScale } from "../timeline/timeline-scale.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { useWindowSize } from "../ui/use-size.ts";
import type { QuestionSession } from "./question-session.ts";
import { useStepLayout } from "./step-context.ts";

/** The widest column of text, and the paddings between it and the lanes. */
const maxColumnWidth = 560;
const padding = 54;
const labelWidth = 64;
const rowHeight = 32;
const barHeight = 26;
const markerHeight = 32;
const characterWidth = 6.4;
const boldCharacterWidth = 7.8;
const rulerSeconds = [2, 5, 10, 20, 30, 60, 120, 300, 600, 1800];

/**
 * The timeline for phones, and nothing in other layouts. It shows the lanes in `names`, or else those
 * that the lesson's moments name. A touch sets the guess, pauses the run or seeks.
 */
export function SmallLanes({
  session,
  names,
}: {
  session: QuestionSession;
  names?: readonly string[] | undefined;
}) {
  const width = Math.min(useWindowSize().width, maxColumnWidth) - padding;
  if (useStepLayout() !== "phone") return null;
  const { player, time, guessMarkerMs, markers = [] } = session;
  const lanes = chooseLanes(session, names);
  const guessTop = session.isPickingTime || guessMarkerMs !== undefined ? markerHeight : 2;
  const top = guessTop + (markers.length > 0 ? markersHeight : 0);
  const bottom = top + Math.max(1, lanes.length) * rowHeight;
  const msPerPixel = (time.toMs - time.fromMs) / (width - labelWidth);
  const x = (ms: number) =>
    Math.min(width, labelWidth + Math.max(0, ms - time.fromMs) / msPerPixel);
  const scale = { ...time, x, msPerPixel, bottom, presentMs: player.presentMs };
  const onPointer = ({
    clientX,
    buttons,
    type,
    currentTarget,
  }: TargetedPointerEvent<SVGElement>) => {
    if (type === "pointermove" && buttons === 0) return;
    const box = currentTarget.getBoundingClientRect();
    const atMs =
      time.fromMs + (((clientX - box.left) / box.width) * width - labelWidth) * msPerPixel;
    if (session.isPickingTime) session.mark(atMs);
    else if (session.playbackProgress >= 1) player.seek(atMs);
    else if (type !== "pointerdown") return;
    else if (session.playback === undefined) session.toggle();
    else player.setPlaying(false);
  };
  return (
    <div class="small-lanes">
      <svg
        viewBox={`0 0 ${width} ${bottom + 18}`}
        aria-hidden="true"
        onPointerDown={onPointer}
        onPointerMove={onPointer}
      >
        <Future y={top} scale={scale} />
        <SmallRuler y={top} scale={scale} zeroMs={session.stopMs} />
        <g transform={`translate(0 ${guessTop})`}>
          <Markers markers={markers} scale={scale} />
        </g>
        {player.isPast && <path d={`M${x(player.cursorMs)} ${top}V${bottom}`} class="cause" />}
        {lanes.map((lane, row) => (
          <g key={row} transform={`translate(0 ${top + 3 + row * rowHeight})`}>
            <Label
              x={0}
              y={17}
              class={classes("quiet", lane.kind === "node" && "node-name")}
              text={lane.name}
            />
            <SmallLane lane={lane} player={player} scale={scale} />
          </g>
        ))}
        <SmallGuess session={session} scale={scale} />
      </svg>
    </div>
  );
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

function SmallRuler({ y, scale, zeroMs }: LanePosition & { zeroMs: number }) {
  const { x, toMs, msPerPixel, bottom } = scale;
  const step = rulerSeconds.find((seconds) => (seconds * 1000) / msPerPixel >= 52) ?? 3600;
  return listTicks(scale, zeroMs, step * 1000).map((ms) => {
    const seconds = Math.round((ms - zeroMs) / 1000);
    const text = (step > 60 ? `${seconds / 60} min` : `${seconds} s`).replace("-", "−");
    return (
      <Fragment key={ms}>
        <path d={`M${x(ms)} ${y}V${bottom}`} class="grid" />
        <Label
          x={Math.min(x(ms), x(toMs) - 12)}
          y={bottom + 15}
          at="middle"
          class="quiet"
          text={text}
        />
      </Fragment>
    );
  });
}

interface SmallLaneProps {
  readonly lane: LessonLane;
  readonly player: Player;
  readonly scale: TimelineScale;
}

function SmallLane({ lane, player, scale }: SmallLaneProps) {
  if (lane.countdown !== undefined)
    return (
      <CountdownGraph
        name={lane.name}
        countdown={lane.countdown}
        y={0}
        height={barHeight}
        scale={scale}
      />
    );
  if (lane.kind === "invoices") return <Invoices lane={lane} player={player} scale={scale} />;
  if (lane.kind === "payments") return <Payments lane={lane} player={player} scale={scale} />;
  if (lane.spans.length === 0) return <LaneMarks lane={lane} y={3} scale={scale} />;
  const spans = visibleSpans(withOutages(lane.spans, listOwnOutages(lane, player.outages)), scale);
  return (
    <>
      {spans.map((span) => (
        <Bar key={span.fromMs} {...span} labels={labelCandidates(span)} scale={scale} />
      ))}
      <LeaderChecks lane={lane} y={0} scale={scale} />
    </>
  );
}

/** Marks each payment. A label flips at the right edge, and is hidden if it would overlap the next. */
function Payments({ player, scale: { x, toMs } }: SmallLaneProps) {
  const payments = player.events.filter((event) => event.kind === "paymentEnded");
  const marks = payments.map((payment, index) => {
    const { seq, atMs, isSettled } = payment;
    const unsettled = isAlreadyPaid(payment, payments.slice(0, index))
      ? (["○", "already paid", "strong"] as const)
      : (["✕", "refused", "strong bad"] as const);
    const [mark, word, style] = isSettled ? ["●", "paid", "strong"] : unsettled;
    const width = (word.length + 2) * boldCharacterWidth;
    const isAtEdge = x(toMs) - x(atMs) < width;
    const left = isAtEdge ? x(atMs) + 4 - width : x(atMs) - 4;
    return { seq, atMs, mark, word, style, isAtEdge, left, right: left + width };
  });
  return marks.map(({ seq, atMs, mark, word, style, isAtEdge, right }, index) => {
    if (isAtEdge)
      return <Label key={seq} x={right} y={17} at="end" class={style} text={`${word} ${mark}`} />;
    const text = right > (marks[index + 1]?.left ?? right) ? mark : `${mark} ${word}`;
    return <Label key={seq} x={x(atMs) - 4} y={17} class={style} text={text} />;
  });
}

function Invoices({ lane, player: { outages }, scale }: SmallLaneProps) {
  const ticks = visibleItems(
    lane.marks.filter(({ isSuccess }) => isSuccess),
    ({ atMs }) => atMs,
    scale,
  );
  return (
    <>
      {outages.map(({ fromMs, failedMs, toMs }, index) => {
        // Leave a gap between adjacent bars, which would otherwise hide the invoice between them.
        const startMs = outages[index - 1]?.toMs === fromMs ? failedMs : fromMs;
        const duration = formatPeriod({ fromMs, toMs }, scale.presentMs);
        return (
          <Bar
            key={failedMs}
            fromMs={startMs}
            toMs={toMs}
            appearance="outage"
            labels={[`downtime: ${duration}`, duration]}
            scale={scale}
          />
        );
      })}
      <path d={ticks.map(({ atMs }) => `M${scale.x(atMs)} 5v16`).join("")} class="mark good" />
    </>
  );
}

/** Returns a span's caption, followed by shorter alternatives. */
function labelCandidates({ appearance, caption }: LaneSpan): readonly string[] {
  if (appearance === "dead") return ["down"];
  if (caption in shortCaptions) return [caption, ...(shortCaptions[caption] ?? [])];
  if (caption.startsWith("ready: ")) return [caption, caption.replace("ready: ", "")];
  const withoutKey = caption.replace(/ \w+ =| “.*”$/, "");
  return [
    caption,
    withoutKey,
    ...[/,.*/, /[:,].*/, /.*= /].map((part) => caption.replace(part, "")),
  ];
}

interface BarProps extends Pick<LaneSpan, "fromMs" | "toMs"> {
  readonly appearance: string;
  /** The first that fits is shown. */
  readonly labels: readonly string[];
  readonly scale: TimelineScale;
}

function Bar({ fromMs, toMs, appearance, labels, scale: { x, presentMs } }: BarProps) {
  const length = x(toMs ?? presentMs) - x(fromMs);
  if (length <= 0) return null;
  const text = findFitting(labels, (length - 8) / characterWidth);
  return (
    <g data-small={appearance}>
      <rect x={x(fromMs)} width={length} height={barHeight} rx={3} />
      {text && <Label x={x(fromMs) + 6} y={17} text={text} />}
    </g>
  );
}

/** Once the guess is submitted, its line stops above the lanes, so that it crosses no text. */
function SmallGuess({ session, scale }: { session: QuestionSession; scale: TimelineScale }) {
  const { isPickingTime, guess, guessMarkerMs } = session;
  if (guessMarkerMs === undefined) return null;
  const x = scale.x(guessMarkerMs);
  const middle = Math.min(x, scale.x(scale.toMs) - 43);
  const text = isPickingTime ? "your guess" : `you: ${formatSeconds(Number(guess))}`;
  return (
    <g class="guess">
      <path d={`M${x} 24V${isPickingTime ? scale.bottom : markerHeight + 3}`} />
      <rect x={middle - 42} y={1} width={84} height={23} rx={5} />
      <Label x={middle} y={17} at="middle" class="strong" text={text} />
    </g>
  );
}
