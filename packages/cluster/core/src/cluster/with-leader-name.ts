import { clusterName } from "@leaderlab/lnd-sim";
import type { Cluster } from "./cluster-api.ts";

/** Replaces `lnd` with the leader's name in the `node` or `link` of a fault, a call or the like. */
export function withLeaderName<T extends object>(target: T, cluster: Cluster): T {
  const { node, link } = target as { readonly node?: unknown; readonly link?: unknown };
  const ends = typeof link === "string" ? link.split(":") : [];
  if (node !== clusterName && !ends.includes(clusterName)) return target;
  // A peer of a lab without nodes may have this name, and so may the user's own program.
  const isTaken = cluster.nodes.length === 0 || cluster.snapshot().links.includes("lnd:etcd");
  if (isTaken) return target;
  const { name } = cluster.node(clusterName);
  if (node === clusterName) return { ...target, node: name };
  return { ...target, link: ends.map((end) => (end === clusterName ? name : end)).join(":") };
}
