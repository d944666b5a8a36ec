import type { ClusterState } from "@leaderlab/cluster/state";
import { majorityOf, reachedBy, viewMembers } from "./member-view.ts";

/** Whether an etcd of several members works. */
export interface EtcdStatus {
  /** A sentence of one or two parts. */
  readonly sentence: readonly string[];
  /** A few words for its lane. */
  readonly words: string;
  readonly isBad: boolean;
  /** Whether enough members reach each other to agree, now or after an election. */
  readonly hasMajority: boolean;
}

/** What the members mean for whoever uses etcd. */
export function etcdStatus(state: ClusterState): EtcdStatus {
  const { members } = state;
  const all = members.length;
  const views = viewMembers(state);
  const leader = views.find(({ look }) => look === "leads");
  if (leader !== undefined) {
    const agreeing = views.filter(({ look }) => look === "leads" || look === "follows").length;
    const agree = `${agreeing} of ${all} members agree`;
    const term = members.find(({ name }) => name === leader.name)?.term;
    return {
      sentence:
        agreeing === all ? [`${agree}.`] : [`${agree}:`, "that is a majority, so etcd works."],
      words: `${leader.name} leads, term ${term}, ${agreeing} of ${all} agree`,
      isBad: false,
      hasMajority: true,
    };
  }
  const most = Math.max(0, ...members.map((member) => reachedBy(member, state)));
  if (most === 0) {
    const sentence = ["No member answers:", "nobody can renew a key."];
    return { sentence, words: "no member answers", isBad: true, hasMajority: false };
  }
  if (most < majorityOf(members)) {
    const isNone = `${most} of ${all} members ${most === 1 ? "is" : "are"} no majority`;
    const sentence = [`${isNone}:`, "nobody can renew a key."];
    return { sentence, words: "no majority", isBad: true, hasMajority: false };
  }
  if (members.every(({ term }) => term === 0)) {
    const sentence = ["The members vote for their first leader."];
    return { sentence, words: "votes", isBad: false, hasMajority: true };
  }
  const sentence = ["The members vote for a leader.", "Until then nobody can write."];
  return { sentence, words: "votes", isBad: true, hasMajority: true };
}
