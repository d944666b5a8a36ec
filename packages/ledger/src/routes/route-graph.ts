import type { Channel } from "../channels/channel.ts";
import { type ChannelPolicy, defaultPolicy } from "../channels/policy.ts";
import type { RouteEdge } from "./route.ts";

/** Channel lookups for routing and payments. */
export interface ChannelLookup {
  channelOf(id: string): Channel | undefined;
  channelsOf(identity: string): readonly Channel[];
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

/** Returns the edges into a node. The viewer's own channels come first, by descending balance. */
export function edgesTo(lookup: ChannelLookup, node: string, scope: GraphScope): RouteEdge[] {
  const { viewer = scope.from, hints = [] } = scope;
  const incomingHints = hints.filter(({ from, to }) => to === node && from !== viewer);
  const hintedChannels = incomingHints.map(({ channelId }) => lookup.channelOf(channelId));
  const isVisible = (channel: Channel) =>
    channel.isAnnounced ||
    channel.has(viewer) ||
    hintedChannels.includes(channel) ||
    (node === scope.to && !channel.terms.isPrivate);
  const balance = (channel: Channel) =>
    channel.has(viewer) ? Number(channel.balanceOf(channel.peerOf(node))) : 0;
  const graphEdges = lookup
    .channelsOf(node)
    .filter(isVisible)
    .sort((a, b) => balance(b) - balance(a))
    .flatMap((channel) => toEdge(channel, channel.peerOf(node), scope) ?? []);
  const hintEdges = incomingHints
    .filter((_hint, index) => hintedChannels[index]?.has(node) !== true)
    .map((hint) => ({
      ...hint,
      policy: { ...defaultPolicy(hintedCapacity, 0), minHtlcMsat: 0n, ...hint.policy },
      inbound: undefined,
      capacityMsat: hintedCapacity * 1000n,
      bandwidthMsat: undefined,
    }));
  return [...graphEdges, ...hintEdges];
}

/** Returns the edge that leaves `from` over a channel, or undefined if it is unusable. */
export function toEdge(channel: Channel, from: string, scope: GraphScope): RouteEdge | undefined {
  const policy = channel.policies.get(from);
  if (channel.status !== "open" || !channel.isActive || policy === undefined) return undefined;
  const isLocal = from === (scope.viewer ?? scope.from);
  if (isLocal && scope.firstChannels?.includes(channel.id) === false) return undefined;
  const to = channel.peerOf(from);
  return {
    channelId: channel.id,
    from,
    to,
    policy,
    inbound: channel.policies.get(to),
    capacityMsat: channel.terms.capacity * 1000n,
    bandwidthMsat: isLocal ? channel.spendableOf(from) : undefined,
  };
}
