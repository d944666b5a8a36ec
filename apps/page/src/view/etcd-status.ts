import {
  type ClusterState,
  countReachable,
  quorumSize,
  viewMembers,
} from "@leaderlab/cluster-core/state";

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
    const isAllUp = members.every(({ isRunning, isPaused }) => isRunning && !isPaused);
    const condition = isAllUp && activeCount < total ? "connected" : "up";
    const term = members.find(({ name }) => name === leader.name)?.term;
    return {
      sentence: [`${activeCount} of ${total} members are ${condition}:`, "etcd has quorum."],
      caption: `leader: ${leader.name}, term ${term}, ${activeCount} of ${total} ${condition}`,
      isProblem: false,
      hasMajority: true,
    };
  }
  const largestGroup = Math.max(0, ...members.map((member) => countReachable(member, state)));
  if (largestGroup === 0) {
    const sentence = ["All members are down:", "no reads or writes."];
    return { sentence, caption: "down", isProblem: true, hasMajority: false };
  }
  if (largestGroup < quorumSize(members)) {
    const upCount = members.filter(({ isRunning, isPaused }) => isRunning && !isPaused).length;
    const verb = `${largestGroup === 1 ? "is" : "are"} ${upCount > largestGroup ? "connected" : "up"}`;
    const sentence = [
      `Only ${largestGroup} of ${total} members ${verb}:`,
      "no quorum, so no writes.",
    ];
    return { sentence, caption: "no quorum", isProblem: true, hasMajority: false };
  }
  if (members.every(({ term }) => term === 0)) {
    const sentence = ["Electing the first etcd leader."];
    return { sentence, caption: "election", isProblem: false, hasMajority: true };
  }
  const sentence = ["Election in progress.", "Writes are blocked."];
  return { sentence, caption: "election", isProblem: true, hasMajority: true };
}
