import type { Clock } from "@leaderlab/clock";
import type { Timeline } from "./timeline.ts";

/**
 * Appends a `failover` event whenever a new leader starts serving. The duration runs from when the
 * old leader was killed, stopped or lost its lease until the new one reaches SERVER_ACTIVE.
 */
export function measureFailovers(timeline: Timeline, clock: Clock): () => void {
  let leader: string | undefined;
  let lostLeader: { readonly node: string; readonly atMs: number } | undefined;
  return timeline.onEvent((event) => {
    switch (event.kind) {
      case "elected":
        leader = event.node;
        return;
      case "killed":
      case "stopping":
      case "exited":
      case "leaseExpired":
        if (event.node !== leader || lostLeader !== undefined) return;
        lostLeader = { node: event.node, atMs: clock.now() };
        return;
      case "state": {
        if (event.state !== "SERVER_ACTIVE" || lostLeader === undefined) return;
        const durationMs = Math.round(clock.now() - lostLeader.atMs);
        const { node: from } = lostLeader;
        lostLeader = undefined;
        timeline.append({ kind: "failover", from, to: event.node, durationMs });
        return;
      }
      default:
    }
  });
}
