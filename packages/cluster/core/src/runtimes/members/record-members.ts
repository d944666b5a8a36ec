import type { Timeline } from "../../timeline/timeline.ts";
import type { ManagedMember } from "../cluster-runtime.ts";

type MemberStatus = Pick<ManagedMember, "isRunning" | "isPaused" | "leader" | "term">;

const neverStarted: MemberStatus = { isRunning: false, isPaused: false, leader: null, term: 0 };

/**
 * Returns a callback that appends an event to the timeline for each change in a member since its
 * last call.
 */
export function recordMembers(timeline: Timeline): (member: ManagedMember) => void {
  const lastStatus = new Map<string, MemberStatus>();
  return (member) => {
    const { name, endpoint, isRunning, isPaused, leader, term } = member;
    const before = lastStatus.get(name) ?? neverStarted;
    lastStatus.set(name, { isRunning, isPaused, leader, term });
    if (isRunning !== before.isRunning) {
      timeline.append(
        isRunning
          ? { kind: "memberStarted", member: name, endpoint: endpoint.address }
          : { kind: "memberStopped", member: name },
      );
    }
    if (!isRunning) return;
    if (isPaused !== before.isPaused) {
      timeline.append({ kind: isPaused ? "memberPaused" : "memberResumed", member: name });
    }
    const isNewLeader = leader !== before.leader || (leader !== null && term !== before.term);
    if (isNewLeader) timeline.append({ kind: "memberFollows", member: name, leader, term });
  };
}
