import { prepend, type Route, type RouteEdge, type RouteTail } from "./route.ts";
import { edgesTo, type GraphScope, type RouteGraph, unifyEdges } from "./route-graph.ts";

/** A request for a route through given nodes. */
export interface BuildRouteRequest extends Pick<GraphScope, "from" | "viewer" | "firstChannels"> {
  /** The nodes after the payer. A node may appear twice. */
  readonly nodes: readonly string[];
  /** The amount to deliver. 0 means the minimum that every channel accepts. */
  readonly amountMsat: bigint;
  readonly finalExpiry: number;
}

/**
 * Builds the route through these nodes, or returns the index of a hop that has no usable channel.
 */
export function buildRoute(graph: RouteGraph, order: BuildRouteRequest): Route | number {
  const { from, nodes } = order;
  const scope = { ...order, to: nodes.at(-1) ?? from };
  const edgesByHop = nodes.map((node, index) =>
    edgesTo(graph, node, scope).filter((edge) => edge.from === (nodes[index - 1] ?? from)),
  );
  const missingHopIndex = edgesByHop.findLastIndex((edges) => edges.length === 0);
  if (missingHopIndex >= 0) return missingHopIndex;
  const totalMsat = order.amountMsat || minimumAmount(edgesByHop);
  let tail: RouteTail = { hops: [], totalMsat, totalTimeLock: order.finalExpiry };
  for (const [index, edges] of [...edgesByHop.entries()].toReversed()) {
    const chosen = unifyEdges(edges, tail);
    if (chosen === undefined) return index;
    tail = prepend(chosen, tail);
  }
  return tail;
}

function minimumAmount(edgesByHop: readonly (readonly RouteEdge[])[]): bigint {
  return edgesByHop
    .map((edges) => edges.map(({ policy }) => policy.minHtlcMsat))
    .map((amounts) => amounts.reduce((min, amount) => (amount < min ? amount : min)))
    .reduce((max, amount) => (amount > max ? amount : max), 1n);
}
