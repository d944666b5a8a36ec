import type { Ask } from "../../caller.ts";
import {
  campaign,
  grant,
  listOwnMembers,
  lock,
  newWatch,
  put,
  readOwn,
  status,
  writingTxn,
} from "../calls.ts";
import { after, answered, atOnce, refused } from "../expected.ts";
import type { Ending } from "../member-clients.ts";
import type { Member } from "../member-cluster.ts";
import type { Scene } from "../scene.ts";

/** A call that was sent. */
export interface SentCall {
  readonly member: Member;
  readonly ask: Ask;
  readonly ending: Promise<Ending>;
}

/** The election and lock methods, which write through the server's in-process client. */
const byOwnClient = new Set<string>(["Campaign", "Lock"]);

/** Sends one call of each kind that writes. */
export function sendWrites(scene: Scene, member: Member): SentCall[] {
  const key = `written on ${member.name}`;
  return [
    put(key, "1"),
    writingTxn(key),
    grant({ TTL: 60 }),
    campaign(`${key}: c`),
    lock(`${key}: l`),
  ].map((ask) => ({ member, ask, ending: scene.ask(member, ask) }));
}

/** The leader that was elected while a write was pending. */
export interface NextLeader {
  readonly member: Member;
  /** The time from the write to the election. */
  readonly electedAfterMs: number;
}

/** Asserts that each write was lost with the leader, and that its error reflects any new leader. */
export function checkLostWrites(
  scene: Scene,
  writes: readonly SentCall[],
  next?: NextLeader,
): void {
  for (const { member, ask, ending } of writes) {
    const isNext = member === next?.member;
    scene.fact(
      `${ask.rpc} on ${isNext ? "the next leader" : "a follower"} is lost, and refused after 7 s`,
      ending,
      refused(
        byOwnClient.has(ask.rpc) ? "UNKNOWN" : "UNAVAILABLE",
        isNext ? textsOfNextLeader(next) : timedOut,
        after(7000),
      ),
    );
  }
}

const timedOut = "etcdserver: request timed out";

/** A leader reports "previous leader failure" for writes from the 2 s before its election. */
function textsOfNextLeader({ electedAfterMs }: NextLeader): readonly string[] {
  const blaming = `${timedOut}, possibly due to previous leader failure`;
  if (electedAfterMs < 1800) return [blaming];
  return electedAfterMs < 2300 ? [blaming, timedOut] : [timedOut];
}

/** Asserts that a member responds immediately to requests that need no quorum. */
export function checkOwnAnswers(scene: Scene, member: Member, key = "k"): void {
  for (const ask of [readOwn(key), status, listOwnMembers, newWatch]) {
    const name = ask.rpc === "Range" ? "a serializable Range" : ask.rpc;
    scene.fact(`${name} is answered at once`, scene.ask(member, ask), answered(atOnce));
  }
}
