import type { Channel } from "@leaderlab/ledger";

type Neighbours = ReadonlyMap<string, ReadonlySet<string>>;

/** A node's state in a breadth-first search: its distance and its number of shortest paths. */
interface Visit {
  readonly distance: number;
  paths: number;
  /** The share of the shortest paths to more distant nodes that pass through this node. */
  dependency: number;
  readonly parents: Visit[];
}

/** Returns the graph's diameter: the longest shortest path, in hops. */
export function computeDiameter(channels: readonly Channel[]): number {
  const neighbours = buildAdjacency(channels);
  const eccentricity = (start: string) =>
    [...breadthFirstSearch(neighbours, start).values()].at(-1)?.distance ?? 0;
  return Math.max(0, ...[...neighbours.keys()].map(eccentricity));
}

/** Returns each node's betweenness centrality, using Brandes' algorithm. */
export function computeBetweenness(channels: readonly Channel[]): ReadonlyMap<string, number> {
  const neighbours = buildAdjacency(channels);
  const centrality = new Map<string, number>();
  for (const start of neighbours.keys()) {
    for (const [node, { paths, dependency, parents }] of [...breadthFirstSearch(neighbours, start)]
      .slice(1)
      .reverse()) {
      for (const parent of parents) parent.dependency += (parent.paths / paths) * (1 + dependency);
      // Each path is found from both of its ends.
      centrality.set(node, (centrality.get(node) ?? 0) + dependency / 2);
    }
  }
  return centrality;
}

/** Runs a breadth-first search, and returns the reachable nodes in order of distance. */
function breadthFirstSearch(neighbours: Neighbours, start: string): ReadonlyMap<string, Visit> {
  const visits = new Map<string, Visit>([
    [start, { distance: 0, paths: 1, dependency: 0, parents: [] }],
  ]);
  for (const [node, parent] of visits) {
    const distance = parent.distance + 1;
    for (const next of neighbours.get(node) ?? []) {
      const visit: Visit = visits.get(next) ?? { distance, paths: 0, dependency: 0, parents: [] };
      if (visit.distance !== distance) continue;
      visit.paths += parent.paths;
      visit.parents.push(parent);
      visits.set(next, visit);
    }
  }
  return visits;
}

function buildAdjacency(channels: readonly Channel[]): Neighbours {
  const neighbours = new Map<string, Set<string>>();
  for (const { terms } of channels) {
    const { funder, fundee } = terms;
    neighbours.set(funder, (neighbours.get(funder) ?? new Set<string>()).add(fundee));
    neighbours.set(fundee, (neighbours.get(fundee) ?? new Set<string>()).add(funder));
  }
  return neighbours;
}
