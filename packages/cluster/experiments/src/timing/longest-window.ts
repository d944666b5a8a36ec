import type { TimelineEvent } from "@leaderlab/cluster-core/state";

/** Returns the length of the longest window that ended after `sinceMs`, or Infinity if one is open. */
export function longestWindowMs(
  events: readonly TimelineEvent[],
  window: "noLeader" | "overlap",
  sinceMs: number,
): number {
  const changes = events.filter((event) => "window" in event && event.window === window);
  if (changes.at(-1)?.kind === "windowOpened") return Number.POSITIVE_INFINITY;
  const lengths = changes.map((event) =>
    event.kind === "windowClosed" && event.atMs > sinceMs ? event.durationMs : 0,
  );
  return Math.max(0, ...lengths);
}
