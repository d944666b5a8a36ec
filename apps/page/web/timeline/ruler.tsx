import { Fragment } from "preact";
import { formatTick, formatTime } from "../../src/view/format-time.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { lanesTop, type TimelineScale, type VisibleTime } from "./timeline-scale.ts";

const steps = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21_600, 86_400];
/** The minimum distance between ticks, in pixels. */
const minGap = 70;
/** A tick label closer than this to the cursor would overlap the cursor's label. */
const cursorGap = 56;

interface RulerProps {
  readonly scale: TimelineScale;
  /** The time from which the ticks count. Default: the start of the run. */
  readonly anchorMs: number | undefined;
  /** Ticks make way for the labels of the guess and of the cursor. */
  readonly guessX?: number | undefined;
  readonly cursorX?: number | undefined;
}

/** The tick labels and grid lines. */
export function Ruler({ scale, anchorMs, guessX = Infinity, cursorX = Infinity }: RulerProps) {
  const { x, toMs, msPerPixel, bottom } = scale;
  const stepMs = 1000 * (steps.find((step) => (step * 1000) / msPerPixel >= minGap) ?? 86_400);
  return listTicks(scale, anchorMs ?? 0, stepMs).map((ms) => {
    const text =
      anchorMs === undefined ? formatTime(ms, undefined) : formatTick(ms - anchorMs, stepMs);
    const isUnderGuess = Math.abs(guessX - x(ms)) < minGap;
    const hasLabel = !isUnderGuess && x(toMs) - x(ms) >= 16;
    const style = classes("quiet small tick", Math.abs(x(ms) - cursorX) < cursorGap && "covered");
    return (
      <Fragment key={ms}>
        <path d={`M${x(ms)} ${lanesTop - 6}V${bottom}`} class="grid" />
        {hasLabel && <Label x={x(ms)} y={50} at="middle" class={style} text={text} />}
      </Fragment>
    );
  });
}

/** Returns the visible times that are a whole number of steps from `zeroMs`. */
export function listTicks({ fromMs, toMs }: VisibleTime, zeroMs: number, stepMs: number): number[] {
  const first = Math.ceil((fromMs - zeroMs) / stepMs);
  const length = Math.floor((toMs - zeroMs) / stepMs) - first + 1;
  return Array.from({ length }, (_, index) => zeroMs + (first + index) * stepMs);
}
