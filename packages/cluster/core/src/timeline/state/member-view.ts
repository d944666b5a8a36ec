import type { ClusterState } from "./cluster-state.ts";
import { findPartition } from "./find-partition.ts";
import { leadingMember, type MemberState } from "./member-state.ts";

/** How an etcd member is drawn. Each value has its own border, icon and caption. */
export type MemberAppearance =
  | "leads"
  | "follows"
  /** It has no leader, but reaches a quorum and can elect one. */
  | "votes"
  /** It is running, but cannot reach the leader or a quorum. */
  | "cut"
  /** Its process is paused. */
  | "frozen"
  | "dead";

/** An etcd member, as displayed. */
export interface MemberView {
  readonly name: string;
  readonly appearance: MemberAppearance;
  readonly caption: string;
  /** The members from which it is partitioned. */
  readonly partitionedFrom: readonly string[];
  /** The nodes that use it as their endpoint. */
  readonly clientNodes: readonly string[];
}

/** Returns the view of each etcd member. Empty for a single-member etcd. */
export function viewMembers(state: ClusterState): readonly MemberView[] {
  const { members, nodes } = state;
  const leader = findLeaderWithQuorum(state);
  return members.map((member) => {
    const partitionedFrom = members
      .filter((other) => findPartition(state, member.name, other.name) !== undefined)
      .map(({ name }) => name);
    const appearance = getMemberAppearance(member, leader, state);
    return {
      name: member.name,
      appearance,
      caption: getCaption(member, appearance, partitionedFrom.length > 0),
      partitionedFrom,
      clientNodes: nodes.filter((node) => node.member === member.name).map(({ name }) => name),
    };
  });
}

/** Returns the leader, provided that it reaches a quorum. */
function findLeaderWithQuorum(state: ClusterState): MemberState | undefined {
  const leader = leadingMember(state.members);
  if (leader === undefined) return undefined;
  return countReachable(leader, state) >= quorumSize(state.members) ? leader : undefined;
}

/** Returns the number of members that form a quorum. */
export function quorumSize({ length }: readonly MemberState[]): number {
  return Math.floor(length / 2) + 1;
}

/**
 * Counts the members that a member can reach, including itself. Returns 0 if it is down or paused.
 */
export function countReachable(member: MemberState, state: ClusterState): number {
  return state.members.filter((other) => areConnected(member, other, state)).length;
}

function areConnected(member: MemberState, other: MemberState, state: ClusterState): boolean {
  const isUp = [member, other].every(({ isRunning, isPaused }) => isRunning && !isPaused);
  return isUp && findPartition(state, member.name, other.name) === undefined;
}

function getMemberAppearance(
  member: MemberState,
  leader: MemberState | undefined,
  state: ClusterState,
): MemberAppearance {
  if (!member.isRunning) return "dead";
  if (member.isPaused) return "frozen";
  if (leader === undefined) {
    return countReachable(member, state) >= quorumSize(state.members) ? "votes" : "cut";
  }
  if (member === leader) return "leads";
  if (!areConnected(member, leader, state)) return "cut";
  // Followers learn the result of an election slightly after its winner.
  return member.leader === leader.name || member.term < leader.term ? "follows" : "votes";
}

function getCaption(
  { term, leader }: MemberState,
  appearance: MemberAppearance,
  isPartitioned: boolean,
): string {
  switch (appearance) {
    case "leads":
      return `etcd leader, term ${term}`;
    case "follows":
      return "Follower";
    case "votes":
      // It keeps following a dead leader until its election timeout fires.
      return leader === null ? "Candidate" : "No heartbeat";
    case "cut":
      return isPartitioned ? "Partitioned" : "No quorum";
    case "frozen":
      return "Frozen";
    case "dead":
      return "Down";
  }
}
