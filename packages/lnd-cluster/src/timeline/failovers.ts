import type { Clock } from "@leaderlab/clock";
import { type FaultSpec, isPartition } from "../faults/fault-table.ts";
import { selectsEtcdLink } from "../faults/link-name.ts";
import type { Timeline } from "./timeline.ts";

/**
 * Appends a `failover` event whenever a new leader starts serving. The duration runs from when the
 * old leader was killed, stopped, frozen or cut off from etcd, or else from when it exited or
 * lost its lease, until the new one reaches SERVER_ACTIVE.
 */
export function measureFailovers(timeline: Timeline, clock: Clock): () => void {
  let leader: string | undefined;
  let lostLeader: { readonly node: string; readonly atMs: number } | undefined;
  /** When the leader's current freeze and link faults began, by its name or the fault's ID. */
  const faultStarts = new Map<string, number>();
  return timeline.onEvent((event) => {
    switch (event.kind) {
      case "elected":
        leader = event.node;
        faultStarts.clear();
        return;
      case "paused":
        if (event.node === leader) faultStarts.set(leader, clock.now());
        return;
      case "faultInjected":
        if (leader && blocksRenewals(event.spec, leader)) faultStarts.set(event.fault, clock.now());
        return;
      case "resumed":
        faultStarts.delete(event.node);
        return;
      case "faultUndone":
        faultStarts.delete(event.fault);
        return;
      case "killed":
      case "stopping":
      case "exited":
      case "leaseExpired":
        if (event.node !== leader || lostLeader !== undefined) return;
        lostLeader = { node: event.node, atMs: Math.min(clock.now(), ...faultStarts.values()) };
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

function blocksRenewals(spec: FaultSpec, node: string): boolean {
  if (spec.kind === "dropKeepAlives") return !spec.lease && selectsEtcdLink(spec.link, node);
  return isPartition(spec) && selectsEtcdLink(spec.link, node);
}
