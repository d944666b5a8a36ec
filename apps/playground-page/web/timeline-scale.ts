/** From one lane to the next, in pixels. */
export const laneHeight = 29;
/** Where the first lane begins. */
export const lanesTop = 64;
/** Above the lanes: what was done, what went wrong, and the times. */
export const rulerHeight = lanesTop - 6;

/** The lane of invoices is higher than the others. */
const invoicesHeight = 40;

/** Where a lane begins; with the number of lanes, where the last one ends. */
export function laneTop(lanes: readonly { readonly kind: string }[], index: number): number {
  return lanes
    .slice(0, Math.max(0, index))
    .reduce((y, { kind }) => y + (kind === "invoices" ? invoicesHeight : laneHeight), lanesTop);
}

/** The stretch of time that is visible. */
export interface VisibleTime {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Where moments are drawn. */
export interface TimelineScale extends VisibleTime {
  readonly x: (ms: number) => number;
  readonly msPerPixel: number;
  readonly presentMs: number;
  /** Below the lanes. */
  readonly bottom: number;
}

/** A phone has little room for the lanes' names. */
const labelWidth = (width: number) => (width < 500 ? 72 : 96);

/** How wide the lanes are, without their names. */
const lanesWidth = (width: number) => width - labelWidth(width) - 12;

/** Where a moment is on a timeline that is `width` pixels wide; one that is not visible is at its edge. */
export function pixelOf(width: number, { fromMs, toMs }: VisibleTime, ms: number): number {
  const share = (Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs);
  return labelWidth(width) + share * lanesWidth(width);
}

/** The scale of a timeline that is `width` pixels wide. */
export function scaleOf(
  width: number,
  time: VisibleTime,
  places: Pick<TimelineScale, "presentMs" | "bottom">,
): TimelineScale {
  const msPerPixel = (time.toMs - time.fromMs) / lanesWidth(width);
  return { ...time, x: (ms) => pixelOf(width, time, ms), msPerPixel, ...places };
}

/** The time at a place, in pixels from the timeline's left side. */
export function timeAt(width: number, pixels: number, { fromMs, toMs }: VisibleTime): number {
  return fromMs + ((pixels - labelWidth(width)) / lanesWidth(width)) * (toMs - fromMs);
}
