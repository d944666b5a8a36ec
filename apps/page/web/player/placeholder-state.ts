import { type ClusterState, initialState } from "@leaderlab/cluster-core/state";
import type { LessonScenario } from "../../src/lessons/lesson.ts";

/** What is known about a cluster before its run has been simulated. */
export type PendingCluster = Pick<LessonScenario, "nodes" | "proxy" | "etcdMembers">;

/** Returns the state of a cluster whose processes have just started. */
export function placeholderState({
  nodes: count,
  proxy,
  etcdMembers = 1,
}: PendingCluster): ClusterState {
  const members = Array.from({ length: etcdMembers > 1 ? etcdMembers : 0 }, (_, index) => {
    return { name: `etcd-${index + 1}`, isRunning: true, isPaused: false, leader: null, term: 0 };
  });
  const names = Array.from({ length: count }, (_, index) => `lnd-${index + 1}`);
  const baseState = initialState(names);
  const nodes = baseState.nodes.map((node, index) => {
    const { name: member } = members[index % members.length] ?? {};
    return { ...node, status: "running", ...(member !== undefined && { member }) } as const;
  });
  const proxyTarget = proxy ? null : undefined;
  return { ...baseState, nodes, members, isEtcdRunning: true, proxyTarget };
}
