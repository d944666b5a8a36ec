import type { ClusterState, FaultSpec } from "@leaderlab/cluster/state";
import { cutBetween } from "./cut-between.ts";
import type { MemberView } from "./member-view.ts";

/** A link between two members of etcd as the page shows it. */
export interface MemberLink {
  /** `etcd-1:etcd-2` */
  readonly name: string;
  readonly ends: readonly [from: string, to: string];
  /** `idle`: an end does not answer, or there is no leader to hear. */
  readonly look: "joined" | "idle" | "cut";
  /** What keeps the two from each other. */
  readonly fault: FaultSpec | undefined;
}

/** With more members than this, only the links of the leader and the broken ones are shown. */
const mostJoined = 3;

/** The links that are shown between members. */
export function viewMemberLinks(
  state: ClusterState,
  members: readonly MemberView[],
): readonly MemberLink[] {
  const hasLeader = members.some(({ look }) => look === "leads");
  return members.flatMap((one, index) =>
    members.slice(index + 1).flatMap((other) => {
      const fault = cutBetween(state, one.name, other.name);
      const looks = [one.look, other.look];
      const isWanted = members.length <= mostJoined || looks.includes("leads");
      if (looks.includes("dead") || (fault === undefined && !isWanted)) return [];
      const isIdle = !hasLeader || looks.includes("frozen") || looks.includes("votes");
      const look = fault !== undefined ? "cut" : isIdle ? "idle" : "joined";
      return { name: `${one.name}:${other.name}`, ends: [one.name, other.name], look, fault };
    }),
  );
}
