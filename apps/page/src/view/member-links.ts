import { type ClusterState, findPartition, type MemberView } from "@leaderlab/cluster-core/state";
import type { FaultSpec } from "@leaderlab/cluster-faults";

/** A link between two etcd members, as displayed. */
export interface MemberLink {
  /** The link's name, such as `etcd-1:etcd-2`. */
  readonly name: string;
  readonly ends: readonly [from: string, to: string];
  /** `idle` means that one end is unresponsive or that there is no leader. */
  readonly appearance: "joined" | "idle" | "cut";
  readonly isPartitioned: boolean;
  /** The fault that partitions the two, if any. */
  readonly fault: FaultSpec | undefined;
}

/** With more members than this, only the leader's links and partitioned links are shown. */
const maxFullMesh = 3;

/** Returns the links to draw between members. */
export function viewMemberLinks(
  state: ClusterState,
  members: readonly MemberView[],
): readonly MemberLink[] {
  const hasLeader = members.some(({ appearance }) => appearance === "leads");
  return members.flatMap((member, index) =>
    members.slice(index + 1).flatMap((other) => {
      const fault = findPartition(state, member.name, other.name);
      const appearances = [member.appearance, other.appearance];
      const isDrawn = members.length <= maxFullMesh || appearances.includes("leads");
      if (appearances.includes("dead") || (fault === undefined && !isDrawn)) return [];
      const isIdle = !hasLeader || appearances.includes("frozen") || appearances.includes("votes");
      const appearance = fault !== undefined ? "cut" : isIdle ? "idle" : "joined";
      return {
        name: `${member.name}:${other.name}`,
        ends: [member.name, other.name],
        appearance,
        isPartitioned: fault !== undefined,
        fault,
      };
    }),
  );
}
