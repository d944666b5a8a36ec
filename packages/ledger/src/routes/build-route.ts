import { feeOf } from "./policy.ts";
import { canCarry, prepend, type Route, type RouteEdge, type RouteTail } from "./route.ts";
import { type ChannelLookup, edgesTo, type GraphScope } from "./route-graph.ts";

/** A route whose nodes are given. */
export interface FixedRouteOrder extends Pick<GraphScope, "from" | "firstChannels"> {
  /** Without the payer. A node may appear twice. */
  readonly nodes: readonly string[];
  /** 0: the least that every channel accepts. */
  readonly amountMsat: bigint;
  readonly finalExpiry: number;
}

/** The route through these nodes, or the index of a hop for which no channel fits. */
export function buildRoute(lookup: ChannelLookup, order: FixedRouteOrder): Route | number {
  const { from, nodes } = order;
  const scope = { ...order, to: nodes.at(-1) ?? from };
  const choices = nodes.map((node, index) =>
    edgesTo(lookup, node, scope).filter((edge) => edge.from === (nodes[index - 1] ?? from)),
  );
  const missing = choices.findLastIndex((edges) => edges.length === 0);
  if (missing >= 0) return missing;
  const totalMsat = order.amountMsat || leastAmount(choices);
  let tail: RouteTail = { hops: [], totalMsat, totalTimeLock: order.finalExpiry };
  for (const [index, edges] of [...choices.entries()].toReversed()) {
    const fitting = edges.filter((edge) => canCarry(edge, prepend(edge, tail).totalMsat));
    // A forwarding node may use any of its channels to the next one, so lnd pays for the most expensive.
    const fee = (edge: RouteEdge) => (index === 0 ? 0 : Number(feeOf(edge.policy, tail.totalMsat)));
    const [chosen] = fitting.sort((one, other) => fee(other) - fee(one));
    if (chosen === undefined) return index;
    tail = prepend(chosen, tail);
  }
  return tail;
}

function leastAmount(choices: readonly (readonly RouteEdge[])[]): bigint {
  return choices
    .map((edges) => edges.map(({ policy }) => policy.minHtlcMsat))
    .map((amounts) => amounts.reduce((least, one) => (one < least ? one : least)))
    .reduce((most, one) => (one > most ? one : most), 1n);
}
