import { type ClusterState, leadingMember, type MemberState } from "@leaderlab/cluster/state";
import { cutBetween } from "./cut-between.ts";

/** How a member of etcd looks: each has its own border, sign and words. */
export type MemberLook =
  | "leads"
  | "follows"
  /** It hears no leader, and reaches enough others to elect one. */
  | "votes"
  /** It runs, but does not reach the leader, or a majority. */
  | "cut"
  /** Its process is paused. */
  | "frozen"
  | "dead";

/** A member of etcd as the page shows it. */
export interface MemberView {
  readonly name: string;
  readonly look: MemberLook;
  readonly words: string;
  /** The members from which a fault keeps it. */
  readonly cutFrom: readonly string[];
  /** The nodes that talk to it. */
  readonly users: readonly string[];
}

/** How each member of etcd looks at a moment; none when there is only one. */
export function viewMembers(state: ClusterState): readonly MemberView[] {
  const { members, nodes } = state;
  const leader = workingLeader(state);
  return members.map((member) => {
    const cutFrom = members
      .filter((other) => cutBetween(state, member.name, other.name) !== undefined)
      .map(({ name }) => name);
    const look = lookOfMember(member, leader, state);
    return {
      name: member.name,
      look,
      words: wordsOf(member, look, cutFrom.length > 0),
      cutFrom,
      users: nodes.filter((node) => node.member === member.name).map(({ name }) => name),
    };
  });
}

/** The member that leads and is heard by a majority. */
function workingLeader(state: ClusterState): MemberState | undefined {
  const leader = leadingMember(state.members);
  if (leader === undefined) return undefined;
  return reachedBy(leader, state) >= majorityOf(state.members) ? leader : undefined;
}

/** More than half of them. */
export function majorityOf({ length }: readonly MemberState[]): number {
  return Math.floor(length / 2) + 1;
}

/** How many members a member can talk to, itself included; 0 when it does not answer. */
export function reachedBy(member: MemberState, state: ClusterState): number {
  return state.members.filter((other) => isJoined(member, other, state)).length;
}

function isJoined(one: MemberState, other: MemberState, state: ClusterState): boolean {
  const isUp = [one, other].every(({ isRunning, isPaused }) => isRunning && !isPaused);
  return isUp && cutBetween(state, one.name, other.name) === undefined;
}

function lookOfMember(
  member: MemberState,
  leader: MemberState | undefined,
  state: ClusterState,
): MemberLook {
  if (!member.isRunning) return "dead";
  if (member.isPaused) return "frozen";
  if (leader === undefined) {
    return reachedBy(member, state) >= majorityOf(state.members) ? "votes" : "cut";
  }
  if (member === leader) return "leads";
  if (!isJoined(member, leader, state)) return "cut";
  // The others hear of an election a moment after the one who won it.
  return member.leader === leader.name || member.term < leader.term ? "follows" : "votes";
}

function wordsOf({ term }: MemberState, look: MemberLook, isCut: boolean): string {
  switch (look) {
    case "leads":
      return `leads etcd, term ${term}`;
    case "follows":
      return "follows";
    case "votes":
      return "asks for votes";
    case "cut":
      return isCut ? "cut off" : "no majority";
    case "frozen":
      return "frozen";
    case "dead":
      return "no process";
  }
}
