import type { Player } from "../player/player.ts";
import type { VisibleTime } from "./timeline-scale.ts";

/**
 * Returns the default visible range: the recent past, or the time after the last action. It is
 * somewhat longer than the TTL, so that a whole failover fits.
 */
export function defaultVisibleTime({ presentMs, anchor }: Player, ttlMs: number): VisibleTime {
  const lengthMs = Math.max(25_000, 1.7 * ttlMs);
  const startMs =
    anchor === undefined ? presentMs - 0.75 * lengthMs : anchor.event.atMs - 0.1 * lengthMs;
  const fromMs = Math.max(0, startMs);
  const toMs = Math.max(fromMs + lengthMs, presentMs + 0.05 * (presentMs - fromMs));
  return { fromMs, toMs };
}

/** The shortest visible range. */
const minRangeMs = 100;

/** Multiplies the length of a range by a factor, keeping `aroundMs` in place. */
export function zoomTime(
  { fromMs, toMs }: VisibleTime,
  factor: number,
  aroundMs: number,
): VisibleTime {
  const lengthMs = Math.max(minRangeMs, (toMs - fromMs) * factor);
  const fraction = Math.min(1, Math.max(0, (aroundMs - fromMs) / (toMs - fromMs)));
  const startMs = Math.max(0, aroundMs - fraction * lengthMs);
  return { fromMs: startMs, toMs: startMs + lengthMs };
}

export function panTime({ fromMs, toMs }: VisibleTime, byMs: number): VisibleTime {
  const startMs = Math.max(0, fromMs + byMs);
  return { fromMs: startMs, toMs: startMs + toMs - fromMs };
}

/** Returns the range of the whole run so far. A test's trace often lasts less than a second. */
export function wholeTime({ presentMs, lanes }: Player): VisibleTime {
  return { fromMs: 0, toMs: Math.max(lanes.hasCalls ? minRangeMs : 10_000, presentMs * 1.03) };
}
