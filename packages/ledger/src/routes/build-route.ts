import { feeOf } from "../channels/policy.ts";
import { canCarry, prepend, type Route, type RouteEdge, type RouteTail } from "./route.ts";
import { type ChannelLookup, edgesTo, type GraphScope } from "./route-graph.ts";

/** A request for a route through given nodes. */
export interface BuildRouteRequest extends Pick<GraphScope, "from" | "firstChannels"> {
  /** The nodes after the payer. A node may appear twice. */
  readonly nodes: readonly string[];
  /** The amount to deliver. 0 means the minimum that every channel accepts. */
  readonly amountMsat: bigint;
  readonly finalExpiry: number;
}

/**
 * Builds the route through these nodes, or returns the index of a hop that has no usable channel.
 */
export function buildRoute(lookup: ChannelLookup, order: BuildRouteRequest): Route | number {
  const { from, nodes } = order;
  const scope = { ...order, to: nodes.at(-1) ?? from };
  const edgesByHop = nodes.map((node, index) =>
    edgesTo(lookup, node, scope).filter((edge) => edge.from === (nodes[index - 1] ?? from)),
  );
  const missingHopIndex = edgesByHop.findLastIndex((edges) => edges.length === 0);
  if (missingHopIndex >= 0) return missingHopIndex;
  const totalMsat = order.amountMsat || minimumAmount(edgesByHop);
  let tail: RouteTail = { hops: [], totalMsat, totalTimeLock: order.finalExpiry };
  for (const [index, edges] of [...edgesByHop.entries()].toReversed()) {
    const usableEdges = edges.filter((edge) => canCarry(edge, prepend(edge, tail).totalMsat));
    // A forwarding node may use any of its channels to the next hop, so lnd pays the highest fee.
    const fee = (edge: RouteEdge) => (index === 0 ? 0 : Number(feeOf(edge.policy, tail.totalMsat)));
    const [chosen] = usableEdges.sort((a, b) => fee(b) - fee(a));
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
