import type { CallableNode } from "@leaderlab/lnd-sim";
import { ClusterNode } from "./cluster-node.ts";

/** Whether a node answers calls: it is SERVER_ACTIVE, and not paused. */
export function isServing(
  node: { readonly state: ClusterNode["state"] | null; readonly isPaused: boolean } | undefined,
): boolean {
  return node?.state === "SERVER_ACTIVE" && !node.isPaused;
}

/**
 * Returns the node that leads, which is what the name `lnd` means. It may be starting or paused.
 *
 * In a split brain it is the elected node with the newest key, because etcd has deposed the others.
 * Without an election it is the holder of the fence, because the database refuses the others. With
 * neither, it is the first node that serves, or else the first that is paused.
 */
export function findLeader<
  Node extends Pick<
    ClusterNode,
    "state" | "isPaused" | "isElected" | "keyRevision" | "holdsFence"
  > = ClusterNode,
>({ nodes }: { readonly nodes: readonly Node[] }): Node | undefined {
  const [newest] = nodes
    .filter(({ isElected }) => isElected)
    .sort((a, b) => b.keyRevision - a.keyRevision);
  return (
    newest ??
    nodes.find(({ holdsFence }) => holdsFence) ??
    nodes.find(isServing) ??
    nodes.find(({ state }) => state === "SERVER_ACTIVE")
  );
}

/** Returns a node as the lab itself calls it, which no fault on the app's link affects. */
export function toLabNode(node: CallableNode, name = node.name): CallableNode {
  return {
    name,
    get macaroon() {
      return node.macaroon;
    },
    connect: () => (node instanceof ClusterNode ? node.connectLocally() : node.connect()),
  };
}
