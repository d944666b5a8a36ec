import { feeOf } from "../channels/policy.ts";
import { canCarry, prepend, type Route, type RouteEdge, type RouteTail } from "./route.ts";
import { type ChannelLookup, edgesTo, type GraphScope } from "./route-graph.ts";

/** A request for a route through given nodes. */
export interface FixedRouteOrder extends Pick<GraphScope, "from" | "firstChannels"> {
  /** The nodes after the payer. A node may appear twice. */
  readonly nodes: readonly string[];
  /** The amount to deliver. 0 means the minimum that every channel accepts. */
  readonly amountMsat: bigint;
  readonly finalExpiry: number;
}

/**
 * Builds the route through these nodes, or returns the index of a hop that has no usable channel.
 */
export function buildRoute(lookup: ChannelLookup, order: FixedRouteOrder): Route | number {
  const { from, nodes } = order;
  const scope = { ...order, to: nodes.at(-1) ?? from };
  const choices = nodes.map((node, index) =>
    edgesTo(lookup, node, scope).filter((edge) => edge.from === (nodes[index - 1] ?? from)),
  );
  const missing = choices.findLastIndex((edges) => edges.length === 0);
  if (missing >= 0) return missing;
  const totalMsat = order.amountMsat || minimumAmount(choices);
  let tail: RouteTail = { hops: [], totalMsat, totalTimeLock: order.finalExpiry };
  for (const [index, edges] of [...choices.entries()].toReversed()) {
    const fitting = edges.filter((edge) => canCarry(edge, prepend(edge, tail).totalMsat));
    // A forwarding node may use any of its channels to the next hop, so lnd pays the highest fee.
    const fee = (edge: RouteEdge) => (index === 0 ? 0 : Number(feeOf(edge.policy, tail.totalMsat)));
    const [chosen] = fitting.sort((a, b) => fee(b) - fee(a));
    if (chosen === undefined) return index;
    tail = prepend(chosen, tail);
  }
  return tail;
}

function minimumAmount(choices: readonly (readonly RouteEdge[])[]): bigint {
  return choices
    .map((edges) => edges.map(({ policy }) => policy.minHtlcMsat))
    .map((amounts) => amounts.reduce((min, amount) => (amount < min ? amount : min)))
    .reduce((max, amount) => (amount > max ? amount : max), 1n);
}
