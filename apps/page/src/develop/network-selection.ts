import type { ChannelView, NetworkView } from "./network-view.ts";

/** A selected node, or one of its channels as seen from that node. */
export interface NetworkSelection {
  readonly node: string;
  /** The channel point. */
  readonly channel?: string;
}

/** Falls back from a channel that is gone to its node, and from a node to the app's. */
export function resolveSelection(
  view: NetworkView,
  wanted: NetworkSelection | undefined,
): NetworkSelection {
  const node = view.nodes.find(({ name }) => name === wanted?.node) ?? view.nodes[0];
  const channel = node?.channels.find(({ channelPoint }) => channelPoint === wanted?.channel);
  return { node: node?.name ?? "", ...(channel && { channel: channel.channelPoint }) };
}

/** Returns the selected channel, or else the selected node. */
export function findSelection({ nodes, channels }: NetworkView, selection: NetworkSelection) {
  const channel = channels.find(({ channelPoint }) => channelPoint === selection.channel);
  return { channel, node: channel ? undefined : nodes.find(({ name }) => name === selection.node) };
}

/** Returns the nodes with which a node has a channel. */
export function listNeighbours({ nodes }: NetworkView, name: string): readonly string[] {
  const { channels = [] } = nodes.find((node) => node.name === name) ?? {};
  return [...new Set(channels.map(({ from, to }) => (from === name ? to : from)))];
}

/** Returns a channel's two sides, starting with that of `first`, or else with its opener's. */
export function orderSides(channel: ChannelView, first: string) {
  const from = { name: channel.from, balance: channel.fromBalance };
  const to = { name: channel.to, balance: channel.toBalance };
  return to.name === first ? ([to, from] as const) : ([from, to] as const);
}

/**
 * Reduces a network to the app's node, the selected node and up to `limit` of its neighbours,
 * with every channel between them.
 */
export function viewNeighbourhood(
  view: NetworkView,
  selection: NetworkSelection,
  limit: number,
): NetworkView {
  const { channel } = findSelection(view, selection);
  const neighbours = listNeighbours(view, selection.node).slice(0, limit);
  const names = [view.nodes[0]?.name, selection.node, channel?.from, channel?.to, ...neighbours];
  const isShown = ({ from, to }: ChannelView) => names.includes(from) && names.includes(to);
  return {
    nodes: view.nodes.filter(({ name }) => names.includes(name)),
    channels: view.channels.filter(isShown),
  };
}
