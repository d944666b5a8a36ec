import type { Timeline } from "../../timeline/timeline.ts";
import type { OwnMember } from "../cluster-runtime.ts";

type Known = Pick<OwnMember, "isRunning" | "isPaused" | "leader" | "term">;

const unknown: Known = { isRunning: false, isPaused: false, leader: null, term: 0 };

/** Records on the timeline what has changed about a member since the last call for it. */
export function recordMembers(timeline: Timeline): (member: OwnMember) => void {
  const known = new Map<string, Known>();
  return (member) => {
    const { name, endpoint, isRunning, isPaused, leader, term } = member;
    const before = known.get(name) ?? unknown;
    known.set(name, { isRunning, isPaused, leader, term });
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
