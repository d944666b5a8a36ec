import type { Channel } from "../channels/channel.ts";
import { type ChannelPolicy, defaultPolicy, feeOf } from "../channels/policy.ts";
import { canCarry, prepend, type RouteEdge, type RouteTail } from "./route.ts";

/** Channel lookups for routing and payments. */
export interface ChannelLookup {
  channelOf(id: string): Channel | undefined;
  channelsOf(identity: string): readonly Channel[];
}

/** The channels and policies that a payer knows. */
export interface RouteGraph extends ChannelLookup {
  policyOf(channel: Channel, from: string): ChannelPolicy | undefined;
}

/** A channel from a route hint. It need not exist. */
export interface HintedChannel extends Pick<RouteEdge, "channelId" | "from" | "to"> {
  readonly policy: Pick<ChannelPolicy, "baseFeeMsat" | "feeRate" | "timeLockDelta">;
}

/** Determines which channels a route may use. */
export interface GraphScope {
  readonly from: string;
  readonly to: string;
  /** The node whose view of the graph is used. Defaults to `from`. */
  readonly viewer?: string;
  /** Restricts the viewer's outgoing channels. Default: all of them. */
  readonly firstChannels?: readonly string[] | undefined;
  readonly hints?: readonly HintedChannel[] | undefined;
}

/** lnd assumes 10 BTC for a hinted channel. */
const hintedCapacity = 1_000_000_000n;

/** Returns the edges into a node, from the graph and from route hints. */
export function edgesTo(graph: RouteGraph, node: string, scope: GraphScope): RouteEdge[] {
  const { viewer = scope.from, hints = [] } = scope;
  const edges: RouteEdge[] = [];
  // Hints come first, because lnd prefers them to an equally good channel of the graph.
  for (const hint of hints) {
    if (hint.to !== node || hint.from === viewer) continue;
    edges.push({
      ...hint,
      policy: { ...defaultPolicy(hintedCapacity, 0), minHtlcMsat: 0n, ...hint.policy },
      inbound: undefined,
      capacityMsat: hintedCapacity * 1000n,
      bandwidthMsat: undefined,
    });
  }
  for (const channel of graph.channelsOf(node)) {
    const edge = toEdge(graph, channel, channel.peerOf(node), scope);
    if (edge !== undefined) edges.push(edge);
  }
  return edges;
}

/**
 * Returns the edge that leaves `from` over a channel, or undefined if it is unusable. Only the
 * viewer's own channels are known to be offline.
 */
export function toEdge(
  graph: RouteGraph,
  channel: Channel,
  from: string,
  scope: GraphScope,
): RouteEdge | undefined {
  const policy = graph.policyOf(channel, from);
  if (policy === undefined) return undefined;
  const isLocal = from === (scope.viewer ?? scope.from);
  if (isLocal && scope.firstChannels?.includes(channel.id) === false) return undefined;
  if (isLocal && !channel.hasLink(from)) return undefined;
  const to = channel.peerOf(from);
  return {
    channelId: channel.id,
    from,
    to,
    policy,
    inbound: graph.policyOf(channel, to),
    capacityMsat: channel.terms.capacity * 1000n,
    bandwidthMsat: isLocal ? channel.spendableOf(from) : undefined,
  };
}

/**
 * Picks one of the parallel edges between two nodes, or returns undefined if none can carry the
 * payment. The viewer uses its own channel with the most balance. A forwarding node may use any of
 * its channels, so it is offered the highest fee and time lock. Mirrors: lnd routing.edgeUnifier.
 */
export function unifyEdges(edges: readonly RouteEdge[], tail: RouteTail): RouteEdge | undefined {
  const usable = edges.filter((edge) => canCarry(edge, prepend(edge, tail).totalMsat));
  if (usable.length <= 1) return usable[0];
  const rank = (edge: RouteEdge) => {
    const { totalMsat } = prepend(edge, tail);
    return edge.bandwidthMsat ?? totalMsat + feeOf(edge.policy, totalMsat);
  };
  const best = usable.reduce((a, b) => (rank(b) > rank(a) ? b : a));
  if (best.bandwidthMsat !== undefined) return best;
  const timeLockDelta = Math.max(...usable.map(({ policy }) => policy.timeLockDelta));
  const capacityMsat = usable.reduce(
    (max, { capacityMsat }) => (capacityMsat > max ? capacityMsat : max),
    0n,
  );
  return { ...best, capacityMsat, policy: { ...best.policy, timeLockDelta } };
}
