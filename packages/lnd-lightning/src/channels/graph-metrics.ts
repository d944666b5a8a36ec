import type { Channel } from "@leaderlab/ledger";

type Neighbours = ReadonlyMap<string, ReadonlySet<string>>;

/** How a node is reached from a start: over how many channels, and by how many shortest paths. */
interface Reach {
  readonly distance: number;
  paths: number;
  /** The share of shortest paths to farther nodes that pass through it. */
  dependency: number;
  readonly parents: Reach[];
}

/** The most channels between two nodes that can reach each other. */
export function diameterOf(channels: readonly Channel[]): number {
  const neighbours = neighboursOf(channels);
  const farthest = (start: string) =>
    [...explore(neighbours, start).values()].at(-1)?.distance ?? 0;
  return Math.max(0, ...[...neighbours.keys()].map(farthest));
}

/** For each node with a channel, how many shortest paths between others pass through it (Brandes' algorithm). */
export function betweennessOf(channels: readonly Channel[]): ReadonlyMap<string, number> {
  const neighbours = neighboursOf(channels);
  const centrality = new Map<string, number>();
  for (const start of neighbours.keys()) {
    for (const [node, { paths, dependency, parents }] of [...explore(neighbours, start)]
      .slice(1)
      .reverse()) {
      for (const parent of parents) parent.dependency += (parent.paths / paths) * (1 + dependency);
      // Each path is found from both of its ends.
      centrality.set(node, (centrality.get(node) ?? 0) + dependency / 2);
    }
  }
  return centrality;
}

/** The nodes that can be reached, the nearest first. */
function explore(neighbours: Neighbours, start: string): ReadonlyMap<string, Reach> {
  const reached = new Map<string, Reach>([
    [start, { distance: 0, paths: 1, dependency: 0, parents: [] }],
  ]);
  for (const [node, parent] of reached) {
    const distance = parent.distance + 1;
    for (const next of neighbours.get(node) ?? []) {
      const reach: Reach = reached.get(next) ?? { distance, paths: 0, dependency: 0, parents: [] };
      if (reach.distance !== distance) continue;
      reach.paths += parent.paths;
      reach.parents.push(parent);
      reached.set(next, reach);
    }
  }
  return reached;
}

function neighboursOf(channels: readonly Channel[]): Neighbours {
  const neighbours = new Map<string, Set<string>>();
  for (const { terms } of channels) {
    const { funder, fundee } = terms;
    neighbours.set(funder, (neighbours.get(funder) ?? new Set<string>()).add(fundee));
    neighbours.set(fundee, (neighbours.get(fundee) ?? new Set<string>()).add(funder));
  }
  return neighbours;
}
