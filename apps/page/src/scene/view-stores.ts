import { type ClusterState, type MemberView, viewMembers } from "@leaderlab/cluster-core/state";

/** Returns etcd's members, or one box for a single-member etcd or another backend. */
export function viewStores(state: ClusterState, name = "etcd"): readonly MemberView[] {
  if (state.members.length > 0) return viewMembers(state);
  const isDown = name === "etcd" && !state.isEtcdRunning;
  const appearance = isDown ? "dead" : "follows";
  return [
    { name, appearance, caption: isDown ? "Down" : "Up", partitionedFrom: [], clientNodes: [] },
  ];
}
