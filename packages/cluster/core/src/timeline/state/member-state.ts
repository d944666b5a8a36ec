import type { MemberEvent } from "../timeline-event.ts";

/** A member of the lab's etcd at one moment. */
export interface MemberState {
  /** The member's name, such as `etcd-2`. */
  readonly name: string;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /** The leader according to this member. Null if the member has no leader or is not running. */
  readonly leader: string | null;
  /** The latest raft term that this member has seen. */
  readonly term: number;
}

/** Returns the members' states after applying `event`. */
export function nextMembers(
  members: readonly MemberState[],
  event: MemberEvent,
): readonly MemberState[] {
  const index = members.findIndex(({ name }) => name === event.member);
  const before = members[index] ?? { name: event.member, ...stopped, term: 0 };
  const after = { ...before, ...getChanges(event) };
  return index < 0 ? [...members, after] : members.with(index, after);
}

/** Returns etcd's leader. If two members briefly both claim to lead, the higher term wins. */
export function leadingMember(members: readonly MemberState[]): MemberState | undefined {
  return members
    .filter(({ name, leader, isPaused }) => leader === name && !isPaused)
    .sort((a, b) => b.term - a.term)[0];
}

const stopped = { isRunning: false, isPaused: false, leader: null } as const;

function getChanges(event: MemberEvent): Partial<MemberState> {
  switch (event.kind) {
    case "memberStarted":
      return { isRunning: true };
    case "memberStopped":
      return stopped;
    case "memberPaused":
      return { isPaused: true };
    case "memberResumed":
      return { isPaused: false };
    case "memberFollows":
      return { leader: event.leader, term: event.term };
  }
}
