import { feeOf } from "./policy.ts";
import {
  canCarry,
  directionOf,
  prepend,
  type Route,
  type RouteEdge,
  type RouteTail,
} from "./route.ts";
import { type ChannelLookup, edgeOf, edgesTo, type GraphScope } from "./route-graph.ts";

/** The chance, from 0 to 1, that an amount gets from one node to the next. */
export type EdgeProbability = (
  edge: Pick<RouteEdge, "from" | "to" | "capacityMsat">,
  amountMsat: bigint,
) => number;

/** The route that is wanted. `from` and `to` may be the same node. */
export interface RouteOrder extends GraphScope {
  readonly amountMsat: bigint;
  /** The height at which the payee's HTLC expires. */
  readonly finalExpiry: number;
  /** The latest height at which the first HTLC may expire. */
  readonly maxExpiry?: number;
  readonly feeLimitMsat: bigint;
  readonly maxHops?: number;
  readonly lastHop?: string | undefined;
  /** Directions of channels that must not be used: see `directionOf`. */
  readonly excluded?: ReadonlySet<string>;
  /** @deprecated Use `buildRoute`. The nodes of the route, the payer first. */
  readonly through?: readonly string[];
  /** Default: always 1. An edge with 0 is not used. */
  readonly probability?: EdgeProbability | undefined;
  /** From -1 (cheap) to 1 (reliable). */
  readonly timePreference?: number | undefined;
}

/** A route with its chance of success, or why there is none. */
export type FoundRoute =
  | (Route & { readonly probability: number })
  | "insufficientBalance"
  | "noRoute";

/** What it costs to lock one millisatoshi for one block. Mirrors: lnd RiskFactorBillionths. */
const riskFactor = 15e-9;

interface Candidate {
  readonly node: string;
  readonly tail: RouteTail;
  readonly probability: number;
  readonly cost: number;
}

/** Finds the route with the best mix of fee, time lock and chance, by Dijkstra's algorithm from the payee back. */
export function findRoute(lookup: ChannelLookup, order: RouteOrder): FoundRoute {
  const { from, to, amountMsat, finalExpiry } = order;
  if (lacksBalance(lookup, order)) return "insufficientBalance";
  const visited = new Set(from === to ? [] : [to]);
  const waiting = new Map<string, Candidate>();
  const tail = { hops: [], totalMsat: amountMsat, totalTimeLock: finalExpiry };
  let best: Candidate = { node: to, tail, probability: 1, cost: 0 };
  do {
    for (const edge of edgesTo(lookup, best.node, order)) {
      const next =
        visited.has(edge.from) || !isAllowed(edge, order) ? undefined : extend(best, edge, order);
      const known = waiting.get(edge.from);
      if (next && (known === undefined || next.cost < known.cost)) waiting.set(edge.from, next);
    }
    if (waiting.size === 0) return "noRoute";
    best = [...waiting.values()].reduce((one, other) => (other.cost < one.cost ? other : one));
    waiting.delete(best.node);
    visited.add(best.node);
  } while (best.node !== from);
  const { hops, totalMsat, totalTimeLock } = best.tail;
  return { hops, totalMsat, totalTimeLock, probability: best.probability };
}

/** Whether the payer's channels together have too little, so that splitting would not help. */
function lacksBalance(lookup: ChannelLookup, order: RouteOrder): boolean {
  const { from, viewer = from } = order;
  if (from !== viewer) return false;
  const own = lookup.channelsOf(from).map((channel) => edgeOf(channel, from, order));
  return own.reduce((sum, edge) => sum + (edge?.bandwidthMsat ?? 0n), 0n) < order.amountMsat;
}

function isAllowed({ channelId, from, to }: RouteEdge, { excluded, through }: RouteOrder): boolean {
  if (excluded?.has(directionOf(channelId, from))) return false;
  return through === undefined || through[through.lastIndexOf(to) - 1] === from;
}

/** Undefined when the longer route would break a limit. */
function extend(reached: Candidate, edge: RouteEdge, order: RouteOrder): Candidate | undefined {
  const { amountMsat, lastHop = edge.from, maxHops = 20, maxExpiry = Infinity } = order;
  if (reached.tail.hops.length === 0 && edge.from !== lastHop) return undefined;
  const tail = prepend(edge, reached.tail);
  const { totalMsat, totalTimeLock } = tail;
  const isFirst = edge.from === order.from;
  const expiry = totalTimeLock + (isFirst ? 0 : edge.policy.timeLockDelta);
  const feeMsat = totalMsat - amountMsat;
  if (feeMsat > order.feeLimitMsat || expiry > maxExpiry) return undefined;
  if (tail.hops.length > maxHops || !canCarry(edge, totalMsat)) return undefined;
  const probability = reached.probability * (order.probability?.(edge, totalMsat) ?? 1);
  if (probability === 0) return undefined;
  const fees = Number(feeMsat + (isFirst ? 0n : feeOf(edge.policy, totalMsat)));
  const risk = Number(totalMsat) * (expiry - order.finalExpiry) * riskFactor;
  const cost = fees + risk + attemptCostMsat(order) / probability;
  return { node: edge.from, tail, probability, cost };
}

/** What the payer would pay to avoid a failed attempt: lnd's 100 sat plus 0.1 %, scaled by the time preference. */
function attemptCostMsat({ amountMsat, timePreference = 0 }: RouteOrder): number {
  const preference = 0.9 * timePreference;
  return ((100_000 + Number(amountMsat) / 1000) * (1 + preference)) / (1 - preference);
}
