import type { MemberEvent } from "../timeline-event.ts";

/** A member of the lab's etcd at one moment. */
export interface MemberState {
  /** `etcd-2` */
  readonly name: string;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /** The member that leads, as this one knows it; null when it knows none, and while it does not run. */
  readonly leader: string | null;
  /** The number of the election that it knows last. */
  readonly term: number;
}

/** The members after one more event. */
export function nextMembers(
  members: readonly MemberState[],
  event: MemberEvent,
): readonly MemberState[] {
  const index = members.findIndex(({ name }) => name === event.member);
  const before = members[index] ?? { name: event.member, ...stopped, term: 0 };
  const after = { ...before, ...changesOf(event) };
  return index < 0 ? [...members, after] : members.with(index, after);
}

/** The member that leads; two may believe it for a moment, and then the newer election is right. */
export function leadingMember(members: readonly MemberState[]): MemberState | undefined {
  return members
    .filter(({ name, leader, isPaused }) => leader === name && !isPaused)
    .sort((a, b) => b.term - a.term)[0];
}

const stopped = { isRunning: false, isPaused: false, leader: null } as const;

function changesOf(event: MemberEvent): Partial<MemberState> {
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
