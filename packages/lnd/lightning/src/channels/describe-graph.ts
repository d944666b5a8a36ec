import type { Channel, ChannelPolicy, GraphChange, GraphView } from "@leaderlab/ledger";
import { describeFeatures } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeAddresses } from "./announcement.ts";
import { getChannelPoint, toChannelPointMessage } from "./describe-channel.ts";

/** Describes a node in the graph. Until its announcement arrives, only its key is known. */
export function describeGraphMember(graph: GraphView, identity: string): lnd.LightningNodeInput {
  const node = graph.announcementOf(identity);
  if (node === undefined) return { pub_key: identity, color: "#000000" };
  return {
    last_update: node.updatedAt,
    pub_key: identity,
    alias: node.alias,
    color: node.color,
    addresses: describeAddresses(node.addresses),
    features: describeFeatures(node.features),
  };
}

/** Describes a channel in the graph. */
export function describeEdge(graph: GraphView, channel: Channel): lnd.ChannelEdgeInput {
  const [node1, node2] = [channel.terms.funder, channel.terms.fundee].sort() as [string, string];
  const policies = [node1, node2].map((side) => graph.policyOf(channel, side));
  const [first, second] = policies;
  return {
    channel_id: graphId(channel),
    chan_point: getChannelPoint(channel),
    last_update: Math.max(...policies.map((policy) => policy?.updatedAt ?? 0)),
    node1_pub: node1,
    node2_pub: node2,
    capacity: String(channel.terms.capacity),
    ...(first !== undefined && { node1_policy: describePolicy(first) }),
    ...(second !== undefined && { node2_policy: describePolicy(second) }),
  };
}

/**
 * Returns a channel's id in the graph. A zero-conf channel uses its alias until it is announced.
 */
export function graphId({ isAnnounced, confirmedId, id }: Channel): string {
  return isAnnounced ? confirmedId : id;
}

function describePolicy(policy: ChannelPolicy): lnd.RoutingPolicyInput {
  return {
    time_lock_delta: policy.timeLockDelta,
    min_htlc: String(policy.minHtlcMsat),
    fee_base_msat: String(policy.baseFeeMsat),
    fee_rate_milli_msat: String(policy.feeRate),
    inbound_fee_base_msat: Number(policy.inboundBaseFeeMsat ?? 0n),
    inbound_fee_rate_milli_msat: Number(policy.inboundFeeRate ?? 0n),
    disabled: policy.isDisabled,
    max_htlc_msat: String(policy.maxHtlcMsat),
    last_update: policy.updatedAt,
  };
}

/** Converts a graph change to a SubscribeChannelGraph message. */
export function describeGraphChange(
  graph: GraphView,
  change: GraphChange,
): lnd.GraphTopologyUpdateInput {
  if (change.kind === "node") {
    const node = graph.announcementOf(change.identity);
    return {
      node_updates: [
        {
          identity_key: change.identity,
          alias: node?.alias ?? "",
          color: node?.color ?? "",
          addresses: node?.addresses ?? [],
          node_addresses: describeAddresses(node?.addresses),
          features: describeFeatures(node?.features ?? []),
        },
      ],
    };
  }
  const { channel } = change;
  const common = {
    chan_id: graphId(channel),
    capacity: String(channel.terms.capacity),
    chan_point: toChannelPointMessage(channel),
  };
  if (change.kind === "closed") {
    return { closed_chans: [{ ...common, closed_height: change.height }] };
  }
  const policy = graph.policyOf(channel, change.from);
  return {
    channel_updates: [
      {
        ...common,
        ...(policy !== undefined && {
          routing_policy: { ...describePolicy(policy), last_update: 0 },
        }),
        advertising_node: change.from,
        connecting_node: channel.peerOf(change.from),
      },
    ],
  };
}
