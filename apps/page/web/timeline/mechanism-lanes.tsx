import { Fragment } from "preact";
import { formatLeft } from "../../src/mechanism/drawing/drawing-input.ts";
import { type LessonLane, listLessonLanes } from "../../src/mechanism/drawing/lesson-lanes.ts";
import type { Ramp } from "../../src/mechanism/mechanism-view.ts";
import { visibleItems } from "../../src/view/lanes.ts";
import { findFitting } from "../drawing/fit-text.ts";
import type { Player } from "../player/player.ts";
import { Label } from "../ui/label.tsx";
import type { LanePosition } from "./timeline-scale.ts";

/** Which lanes a lesson with lnd nodes shows. */
export interface LessonLanesOptions {
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  readonly isGuessing: boolean;
  readonly maxCountdowns: number;
}

type Countdown = NonNullable<LessonLane["countdown"]>;

/** The approximate width of a character. */
const characterWidth = 6.4;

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

interface CountdownProps extends LanePosition {
  readonly name: string;
  readonly countdown: Countdown;
  readonly height: number;
}

/** Plots the time left on a session or a lease. Where nothing counted, the lane stays empty. */
export function CountdownGraph({ name, countdown, y, height, scale }: CountdownProps) {
  const { ramps, maxLeftMs, keepAlives, resetLabel = "etcd restarts and resets it" } = countdown;
  const { x, fromMs, toMs, presentMs } = scale;
  const bottom = y + height;
  const visible = ramps.filter(({ startMs, endMs }) => endMs > fromMs && startMs < toMs);
  const point = (ramp: Ramp, atMs: number) =>
    `${x(atMs)} ${bottom - (height * getLeftMs(ramp, atMs)) / maxLeftMs}`;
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
  return (
    <g class={`countdown ${name}`} data-lane={name}>
      <path d={`M${x(fromMs)} ${bottom}H${x(presentMs)}`} class="grid" />
      <path d={area} class="area" />
      <path d={line} class="slope" />
      {visible.map(({ cause, startMs }, index) => {
        // A jump that no keep-alive caused is explained in the gap before it.
        const room = x(startMs) - x(visible[index - 1]?.endMs ?? fromMs) - 8;
        const text = cause === "reset" && findFitting([resetLabel, "reset"], room / characterWidth);
        return (
          text && (
            <Label
              key={startMs}
              x={x(startMs) - 6}
              y={y + 9}
              at="end"
              class="quiet small"
              text={text}
            />
          )
        );
      })}
      <KeepAlives keepAlives={keepAlives} y={bottom - 8} scale={scale} />
      {hasEndLabel && (
        <Label
          x={x(presentMs) + 8}
          y={bottom - 4}
          class="small strong"
          text={formatLeft(last.endLeftMs)}
        />
      )}
    </g>
  );
}

function getLeftMs({ startMs, endMs, startLeftMs, endLeftMs }: Ramp, atMs: number): number {
  const progress = endMs > startMs ? (atMs - startMs) / (endMs - startMs) : 0;
  return startLeftMs + progress * (endLeftMs - startLeftMs);
}

/** Marks each keep-alive, and labels the first of each kind if there is room. */
function KeepAlives({ keepAlives, y, scale }: LanePosition & Pick<Countdown, "keepAlives">) {
  const { x, presentMs, msPerPixel } = scale;
  const settled = keepAlives.filter(({ state }) => state !== "sent");
  const marks = visibleItems(settled, ({ sentMs }) => sentMs, {
    ...scale,
    msPerPixel: 3 * msPerPixel,
  });
  return marks.map(({ sentMs, state }, index) => {
    const isAnswered = state === "answered";
    const shape = isAnswered ? "m-3-5l9 5-9 5z" : "m-4-4l8 8m0-8l-8 8";
    const room = x(marks[index + 1]?.sentMs ?? presentMs) - x(sentMs) - 18;
    const isFirst = marks.findIndex((mark) => mark.state === state) === index;
    const text =
      isFirst &&
      findFitting([`keep-alive ${state}`, isAnswered ? "renewed" : state], room / characterWidth);
    return (
      <Fragment key={sentMs}>
        <path d={`M${x(sentMs)} ${y}${shape}`} class={`keep-alive ${state}`} />
        {text && <Label x={x(sentMs) + 10} y={y + 4} class="quiet small" text={text} />}
      </Fragment>
    );
  });
}

/**
 * Marks a node's failed leader checks, and those that passed although its key was gone. The marks
 * sit on the lane's top edge, clear of its captions.
 */
export function LeaderChecks({ lane, y, scale }: LanePosition & { lane: LessonLane }) {
  const { leaderChecks = [], spans } = lane;
  const isKeyless = (atMs: number) =>
    spans.findLast(({ fromMs }) => fromMs < atMs)?.appearance === "keyless";
  const notable = leaderChecks.filter(
    ({ outcome, atMs }) => outcome !== "leader" || isKeyless(atMs),
  );
  return visibleItems(notable, ({ atMs }) => atMs, scale).map(({ atMs, outcome }) => (
    <circle key={atMs} cx={scale.x(atMs)} cy={y} r={4} class={`leader-check ${outcome}`} />
  ));
}
