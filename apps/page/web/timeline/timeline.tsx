import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { type ComponentChildren, Fragment } from "preact";
import { useMemo } from "preact/hooks";
import type { ComparedRun } from "../../src/view/compared-lanes.ts";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import type { TimelineLane } from "../../src/view/lanes.ts";
import type { Player } from "../player/player.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { useElementSize } from "../ui/use-size.ts";
import { Bands, bandsHeight } from "./bands.tsx";
import { type Marker, Markers, markersHeight } from "./markers.tsx";
import { OutageButtons } from "./outage-bars.tsx";
import { Ruler } from "./ruler.tsx";
import { RunLanes } from "./run-lanes.tsx";
import { createScale, type Jump, lanesTop, laneTop, type TimelineScale } from "./timeline-scale.ts";
import { useGestures } from "./use-gestures.ts";
import { useLanes } from "./use-lanes.ts";
import type { Playback } from "./use-playback.ts";

/** The width to assume before the first layout. */
const defaultWidth = 1030;

interface TimelineProps {
  readonly playback: Playback;
  /** The headline at the cursor, which screen readers hear with its time. */
  readonly title: string;
  /** The selected node, which always has a lane. */
  readonly selected: string;
  /** Numbered points in time, drawn above the lanes instead of the user's actions. */
  readonly markers?: readonly Marker[] | undefined;
  /** Several runs on one time axis, drawn instead of the player's own lanes. */
  readonly bands?: readonly ComparedRun[];
  /** The parts that any moment of a lesson names. */
  readonly parts?: readonly string[] | undefined;
  /** Hides countdowns and cause lines, which would give away the answer. */
  readonly isGuessing?: boolean;
  readonly guessMs?: number | undefined;
  /** Replaces seeking as the effect of a click. */
  readonly onPoint?: Jump | undefined;
  /** The controls above the lanes. */
  readonly children: ComponentChildren;
}

/** A run's timeline: the ruler at the back, then the lanes, then causes, the guess and the cursor. */
export function Timeline(props: TimelineProps) {
  const { playback, markers, bands, guessMs, parts = [], isGuessing = false } = props;
  const { player, time } = playback;
  const { presentMs, cursorMs, anchor, jump } = player;
  const [slider, size] = useElementSize<HTMLDivElement>();
  const width = size?.width ?? defaultWidth;
  const gestures = useGestures(playback, width, props.onPoint ?? jump);
  const lanes = useLanes(player, props.selected, parts, isGuessing);
  const height = (bands ? bandsHeight(bands) : laneTop(lanes, lanes.length)) + 6;
  const scale = createScale(width, time, { presentMs, bottom: height - 4 });
  // The lanes can have thousands of elements, so a move of the cursor must not render them again.
  const content = useMemo(
    () =>
      bands ? (
        <Bands runs={bands} actions={player.actions} scale={scale} onJump={jump} />
      ) : (
        <RunLanes player={player} lanes={lanes} scale={scale} markers={markers} onJump={jump} />
      ),
    [lanes, width, height, time.fromMs, time.toMs, markers?.length],
  );
  const hasCursor = cursorMs >= time.fromMs && cursorMs <= time.toMs;
  const cursorX = scale.x(cursorMs);
  const isAtEnd = cursorX > width - 40;
  const labelX = hasCursor ? cursorX - (isAtEnd ? 26 : 0) : undefined;
  const guessX = guessMs === undefined ? undefined : placeGuess(guessMs, scale, labelX);
  const showsCauses = !isGuessing && !markers && !bands;
  return (
    <section class="timeline" aria-label="Timeline">
      {props.children}
      {markers && (
        // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset.
        <svg
          class="markers"
          role="group"
          aria-label="Markers"
          viewBox={`0 0 ${width} ${markersHeight}`}
        >
          <Markers markers={markers} scale={scale} onJump={jump} />
        </svg>
      )}
      <div
        ref={slider}
        {...gestures}
        class="lanes"
        data-part="lanes"
        role="slider"
        tabIndex={0}
        aria-label="Moment"
        aria-valuemin={0}
        aria-valuemax={Math.round(presentMs / 1000)}
        aria-valuenow={Math.round(cursorMs / 1000)}
        aria-valuetext={`${formatDuration(cursorMs)}: ${props.title}`}
      >
        <svg
          data-part="timeline"
          viewBox={`0 0 ${width} ${height}`}
          height={height}
          aria-hidden="true"
        >
          <Ruler scale={scale} anchorMs={anchor?.event.atMs} guessX={guessX} cursorX={labelX} />
          {content}
          {showsCauses && <Causes causes={player.causes} lanes={lanes} scale={scale} />}
          <GuessMarker atMs={guessMs} middle={guessX} scale={scale} />
        </svg>
        {hasCursor && <Cursor player={player} x={cursorX} isAtEnd={isAtEnd} />}
      </div>
      <OutageButtons outages={player.outages} onJump={jump} />
    </section>
  );
}

function Cursor({ player, x, isAtEnd }: { player: Player; x: number; isAtEnd: boolean }) {
  const { isPast, anchor, cursorMs } = player;
  return (
    <div class={classes("cursor", isAtEnd && "at-end")} style={{ transform: `translateX(${x}px)` }}>
      <span>{isPast || anchor ? formatTime(cursorMs, anchor?.event.atMs) : "now"}</span>
    </div>
  );
}

interface CausesProps {
  /** The event at the cursor and its causes, latest first. */
  readonly causes: readonly TimelineEvent[];
  readonly lanes: readonly TimelineLane[];
  readonly scale: TimelineScale;
}

/** A line from each event to the one that it caused. */
function Causes({ causes, lanes, scale: { x, fromMs, toMs } }: CausesProps) {
  const locate = (event: TimelineEvent) => {
    const name = "node" in event ? event.node : "member" in event ? "etcd" : "Oldest key";
    const row = lanes.findIndex((lane) => lane.name === name);
    return [x(event.atMs), laneTop(lanes, row) + 10] as const;
  };
  return causes.slice(1).map((cause, index) => {
    const effect = causes[index] as TimelineEvent;
    if (effect.atMs < fromMs || cause.atMs > toMs) return null;
    const [[startX, startY], [endX, endY]] = [locate(cause), locate(effect)];
    const bend = Math.min(40, Math.max(12, (endX - startX) / 2));
    const curve = `C${startX + bend} ${startY} ${endX - bend} ${endY} ${endX} ${endY}`;
    return (
      <Fragment key={cause.seq}>
        <path d={`M${startX} ${startY}${curve}`} class="cause" />
        <circle cx={endX} cy={endY} r={4} class="effect" />
      </Fragment>
    );
  });
}

/** Returns the middle of the guess's label, which makes way for the cursor's. */
function placeGuess(atMs: number, { x, toMs }: TimelineScale, cursorX = Infinity): number {
  const [gap, maxX] = [76, x(toMs) - 32];
  const middle = Math.min(x(atMs), maxX);
  if (Math.abs(middle - cursorX) >= gap) return middle;
  return middle > cursorX && cursorX + gap <= maxX ? cursorX + gap : cursorX - gap;
}

interface GuessMarkerProps {
  readonly atMs: number | undefined;
  /** The middle of the label, in pixels. */
  readonly middle: number | undefined;
  readonly scale: TimelineScale;
}

/** The guess on the ruler. Its line crosses the lanes only until playback reaches it. */
function GuessMarker({ atMs, middle, scale: { x, presentMs, bottom } }: GuessMarkerProps) {
  if (atMs === undefined || middle === undefined) return null;
  return (
    <g class="guess">
      <path d={`M${x(atMs)} ${lanesTop - 6}V${atMs > presentMs ? bottom : lanesTop + 4}`} />
      <rect x={middle - 42} y={lanesTop - 28} width={84} height={22} rx={4} />
      <Label x={middle} y={lanesTop - 13} at="middle" class="strong small" text="your guess" />
    </g>
  );
}
