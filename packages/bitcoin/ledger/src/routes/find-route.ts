import { feeOf } from "../channels/policy.ts";
import { directionOf, prepend, type Route, type RouteEdge, type RouteTail } from "./route.ts";
import { edgesTo, type GraphScope, type RouteGraph, toEdge, unifyEdges } from "./route-graph.ts";

/** Estimates the probability, from 0 to 1, that an edge can carry an amount. */
export type EdgeProbability = (
  edge: Pick<RouteEdge, "from" | "to" | "capacityMsat">,
  amountMsat: bigint,
) => number;

/** A pathfinding request. `from` and `to` may be the same node. */
export interface RouteOrder extends GraphScope {
  readonly amountMsat: bigint;
  /** The height at which the payee's HTLC expires. */
  readonly finalExpiry: number;
  /** The latest height at which the first HTLC may expire. */
  readonly maxExpiry?: number;
  readonly feeLimitMsat: bigint;
  readonly maxHops?: number;
  readonly lastHop?: string | undefined;
  /** Channel directions to avoid, in the format of `directionOf`. */
  readonly excluded?: ReadonlySet<string>;
  /** Defaults to 1 for every edge. Edges with probability 0 are not used. */
  readonly probability?: EdgeProbability | undefined;
  /** Routes with a lower success probability are not used. Default: 0. */
  readonly minProbability?: number;
  /** The fee that is worth as much as avoiding one failed attempt. Default: 100 sat plus 0.1%. */
  readonly attemptCost?: { readonly baseMsat: number; readonly ppm: number };
  /** From -1, which optimizes for fees, to 1, which optimizes for reliability. */
  readonly timePreference?: number | undefined;
}

/** A route with its success probability, or the reason that there is none. */
export type FoundRoute =
  (Route & { readonly probability: number }) | "insufficientBalance" | "noRoute";

/** The cost of locking one millisatoshi for one block. Mirrors: lnd RiskFactorBillionths. */
const riskFactor = 15e-9;

interface Candidate {
  readonly node: string;
  readonly tail: RouteTail;
  readonly probability: number;
  readonly cost: number;
}

/**
 * Finds the best route by fee, time lock and probability, running Dijkstra's algorithm backwards
 * from the payee.
 */
export function findRoute(graph: RouteGraph, order: RouteOrder): FoundRoute {
  const { from, to, amountMsat, finalExpiry } = order;
  if (lacksBalance(graph, order)) return "insufficientBalance";
  const visited = new Set(from === to ? [] : [to]);
  const frontier = new Map<string, Candidate>();
  const tail = { hops: [], totalMsat: amountMsat, totalTimeLock: finalExpiry };
  let best: Candidate = { node: to, tail, probability: 1, cost: 0 };
  do {
    const parallelEdges = new Map<string, RouteEdge[]>();
    for (const edge of edgesTo(graph, best.node, order)) {
      if (visited.has(edge.from) || !isAllowed(edge, order)) continue;
      if (!parallelEdges.get(edge.from)?.push(edge)) parallelEdges.set(edge.from, [edge]);
    }
    for (const [node, edges] of parallelEdges) {
      const edge = unifyEdges(edges, best.tail);
      const next = edge && extend(best, edge, order);
      if (next && next.cost < (frontier.get(node)?.cost ?? Infinity)) frontier.set(node, next);
    }
    if (frontier.size === 0) return "noRoute";
    best = [...frontier.values()].reduce((a, b) => (b.cost < a.cost ? b : a));
    frontier.delete(best.node);
    visited.add(best.node);
  } while (best.node !== from);
  const { hops, totalMsat, totalTimeLock } = best.tail;
  return { hops, totalMsat, totalTimeLock, probability: best.probability };
}

/** Whether the payer's total balance is too low, so that splitting the payment would not help. */
function lacksBalance(graph: RouteGraph, order: RouteOrder): boolean {
  const { from, viewer = from } = order;
  if (from !== viewer) return false;
  let totalMsat = 0n;
  for (const channel of graph.channelsOf(from)) {
    if (totalMsat >= order.amountMsat) break;
    if (toEdge(graph, channel, from, order)) totalMsat += channel.bandwidthOf(from);
  }
  return totalMsat < order.amountMsat;
}

function isAllowed({ channelId, from }: RouteEdge, { excluded }: RouteOrder): boolean {
  return !excluded?.has(directionOf(channelId, from));
}

/** Extends a candidate by one edge, or returns undefined if that would violate a limit. */
function extend(candidate: Candidate, edge: RouteEdge, order: RouteOrder): Candidate | undefined {
  const { amountMsat, lastHop = edge.from, maxHops = 20, maxExpiry = Infinity } = order;
  if (candidate.tail.hops.length === 0 && edge.from !== lastHop) return undefined;
  const tail = prepend(edge, candidate.tail);
  const { totalMsat, totalTimeLock } = tail;
  const isFirst = edge.from === order.from;
  const expiry = totalTimeLock + (isFirst ? 0 : edge.policy.timeLockDelta);
  const feeMsat = totalMsat - amountMsat;
  if (feeMsat > order.feeLimitMsat || expiry > maxExpiry) return undefined;
  if (tail.hops.length > maxHops) return undefined;
  const probability = candidate.probability * (order.probability?.(edge, totalMsat) ?? 1);
  if (probability === 0 || probability < (order.minProbability ?? 0)) return undefined;
  const fees = Number(feeMsat + (isFirst ? 0n : feeOf(edge.policy, totalMsat)));
  const risk = Number(totalMsat) * (expiry - order.finalExpiry) * riskFactor;
  const cost = fees + risk + attemptCostMsat(order) / probability;
  return { node: edge.from, tail, probability, cost };
}

/** Returns the virtual cost of a failed attempt, scaled by the time preference. */
function attemptCostMsat({ amountMsat, attemptCost, timePreference = 0 }: RouteOrder): number {
  const { baseMsat = 100_000, ppm = 1000 } = attemptCost ?? {};
  const preference = 0.9 * timePreference;
  return ((baseMsat + (Number(amountMsat) * ppm) / 1e6) * (1 + preference)) / (1 - preference);
}
