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
