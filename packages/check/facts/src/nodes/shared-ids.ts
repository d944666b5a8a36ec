import {
  type ConfEntry,
  enablesElection,
  findLastEntry,
  type LndSettings,
  type SharedId,
} from "@leaderlab/check-model";

function findFixedId({ entries }: LndSettings): ConfEntry | undefined {
  const id = findLastEntry(entries, "cluster.id");
  return enablesElection(entries) && id?.isPerNode !== true ? id : undefined;
}

/** Finds a `cluster.id` that all replicas of a node share. */
export function findReplicatedId(node: LndSettings): SharedId | undefined {
  const id = findFixedId(node);
  return id !== undefined && (node.nodes ?? 1) > 1 ? { node, id } : undefined;
}

/**
 * Finds the nodes that repeat the id of an earlier node in the same election. `getElection` returns
 * a key for a node's election. Without it, all nodes count as one election.
 */
export function findRepeatedIds(
  nodes: readonly LndSettings[],
  getElection: (node: LndSettings) => string | undefined = () => "",
): readonly SharedId[] {
  const seen = new Map<string, LndSettings>();
  return nodes.flatMap((node) => {
    const id = findFixedId(node);
    if (id === undefined) return [];
    const key = `${getElection(node)} ${id.value}`;
    const other = seen.get(key);
    seen.set(key, other ?? node);
    return other === undefined ? [] : [{ node, id, other }];
  });
}
