import type { ClusterState } from "@leaderlab/cluster/state";
import { countReachable, quorumSize, viewMembers } from "./member-view.ts";

/** The health of a multi-member etcd. */
export interface EtcdStatus {
  /** A status message, in one or two lines. */
  readonly sentence: readonly string[];
  /** A short label for the timeline. */
  readonly caption: string;
  readonly isProblem: boolean;
  /** Whether a quorum of members is connected, even if an election is still in progress. */
  readonly hasMajority: boolean;
}

/** Summarizes the members' state as etcd's clients experience it. */
export function etcdStatus(state: ClusterState): EtcdStatus {
  const { members } = state;
  const total = members.length;
  const views = viewMembers(state);
  const leader = views.find(({ appearance }) => appearance === "leads");
  if (leader !== undefined) {
    const activeCount = views.filter(
      ({ appearance }) => appearance === "leads" || appearance === "follows",
    ).length;
    const agreementText = `${activeCount} of ${total} members agree`;
    const term = members.find(({ name }) => name === leader.name)?.term;
    return {
      sentence:
        activeCount === total
          ? [`${agreementText}.`]
          : [`${agreementText}:`, "that is a majority, so etcd works."],
      caption: `${leader.name} leads, term ${term}, ${activeCount} of ${total} agree`,
      isProblem: false,
      hasMajority: true,
    };
  }
  const largestGroup = Math.max(0, ...members.map((member) => countReachable(member, state)));
  if (largestGroup === 0) {
    const sentence = ["No member answers:", "nobody can renew a key."];
    return { sentence, caption: "no member answers", isProblem: true, hasMajority: false };
  }
  if (largestGroup < quorumSize(members)) {
    const noQuorumText = `${largestGroup} of ${total} members ${largestGroup === 1 ? "is" : "are"} no majority`;
    const sentence = [`${noQuorumText}:`, "nobody can renew a key."];
    return { sentence, caption: "no majority", isProblem: true, hasMajority: false };
  }
  if (members.every(({ term }) => term === 0)) {
    const sentence = ["The members vote for their first leader."];
    return { sentence, caption: "votes", isProblem: false, hasMajority: true };
  }
  const sentence = ["The members vote for a leader.", "Until then nobody can write."];
  return { sentence, caption: "votes", isProblem: true, hasMajority: true };
}
