import type { Player } from "./player.ts";
import type { VisibleTime } from "./timeline-scale.ts";

/**
 * The time that the page shows by default: the last moments, or what followed the last action.
 * A lease and a bit fit in, so that a failover can be seen.
 */
export function timeAround({ presentMs, anchor }: Player, ttlMs: number): VisibleTime {
  const lengthMs = Math.max(25_000, 1.7 * ttlMs);
  const wantedMs =
    anchor === undefined ? presentMs - 0.75 * lengthMs : anchor.event.atMs - 0.1 * lengthMs;
  const fromMs = Math.max(0, wantedMs);
  const toMs = Math.max(fromMs + lengthMs, presentMs + 0.05 * (presentMs - fromMs));
  return { fromMs, toMs };
}
