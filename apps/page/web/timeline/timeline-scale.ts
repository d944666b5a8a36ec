/** The vertical distance between lanes, in pixels. */
export const laneHeight = 29;
/** The top of the first lane. */
export const lanesTop = 64;
/** The height of the area above the lanes, which holds actions, incidents and ticks. */
export const rulerHeight = lanesTop - 6;

/** The lanes that are taller than the others, by kind. */
const tallLanes: Readonly<Record<string, number>> = { invoices: 40, countdown: 43 };

/** Returns the top of a lane. Passing `lanes.length` returns the bottom of the last one. */
export function laneTop(lanes: readonly { readonly kind: string }[], index: number): number {
  return lanes
    .slice(0, Math.max(0, index))
    .reduce((y, { kind }) => y + (tallLanes[kind] ?? laneHeight), lanesTop);
}

/** The visible time range. */
export interface VisibleTime {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Maps times to positions on the timeline. */
export interface TimelineScale extends VisibleTime {
  readonly x: (ms: number) => number;
  readonly msPerPixel: number;
  readonly presentMs: number;
  /** The bottom of the lanes. */
  readonly bottom: number;
}

/** Where a lane is drawn. `y` is its top. */
export interface LanePosition {
  readonly y: number;
  readonly scale: TimelineScale;
}

/** Pauses playback and moves the cursor. */
export type Jump = (atMs: number) => void;

/** Returns the width of the lane names, which is smaller on phones. */
const labelWidth = (width: number) => (width < 500 ? 72 : 96);

/** Returns the width of the lanes without their names. */
const lanesWidth = (width: number) => width - labelWidth(width) - 12;

/** Returns the x position of a time on a timeline `width` pixels wide, clamped to its edges. */
function timeToPixel(width: number, { fromMs, toMs }: VisibleTime, ms: number): number {
  const fraction = (Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs);
  return labelWidth(width) + fraction * lanesWidth(width);
}

/** Creates the scale for a timeline `width` pixels wide. */
export function createScale(
  width: number,
  time: VisibleTime,
  bounds: Pick<TimelineScale, "presentMs" | "bottom">,
): TimelineScale {
  const msPerPixel = (time.toMs - time.fromMs) / lanesWidth(width);
  return { ...time, x: (ms) => timeToPixel(width, time, ms), msPerPixel, ...bounds };
}

/** Returns the time at a distance in pixels from the timeline's left edge. */
export function timeAt(width: number, pixels: number, { fromMs, toMs }: VisibleTime): number {
  return fromMs + ((pixels - labelWidth(width)) / lanesWidth(width)) * (toMs - fromMs);
}
