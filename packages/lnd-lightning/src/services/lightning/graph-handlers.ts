import { mapInTurns } from "@leaderlab/clock";
import type { Channel } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeEdge, describeLedgerNode, isKnown } from "../../channels/describe-graph.ts";
import { betweennessOf, diameterOf } from "../../channels/graph-metrics.ts";
import { describeGraphNode } from "../../node/describe-node.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

/** Calls about the graph: without a ledger the node is alone in it. */
export function graphHandlers({ facts, served }: LightningParts): LightningHandlers {
  const knownOf = (channels: readonly Channel[] = []) =>
    channels.filter((channel) => isKnown(channel, served().identity));
  const nodes = (): readonly lnd.LightningNodeInput[] => {
    const { ledger } = served();
    const all = ledger?.nodes.flatMap(({ identity }) => describeLedgerNode(ledger, identity) ?? []);
    return all ?? [describeGraphNode(facts())];
  };
  return {
    async DescribeGraph({ include_unannounced }) {
      const shown = knownOf(served().ledger?.channels).filter(
        ({ terms }) => include_unannounced || !terms.isPrivate,
      );
      return { nodes: nodes(), edges: await mapInTurns(shown, describeEdge) };
    },
    GetNetworkInfo: () => describeNetwork(nodes().length, knownOf(served().ledger?.channels)),
    GetNodeMetrics({ types }) {
      if (!types.includes("BETWEENNESS_CENTRALITY")) return {};
      return {
        betweenness_centrality: describeCentrality(knownOf(served().ledger?.channels)),
      };
    },
    async GetNodeInfo({ pub_key, include_channels, include_auth_proof }) {
      if (include_auth_proof && !include_channels) throw new LndError("authProofAlone");
      if (include_auth_proof)
        throw new LndError("notSimulated", "GetNodeInfo with include_auth_proof");
      if (pub_key.length !== 66) throw new LndError("vertexTextLength", pub_key.length);
      const key = readHex(pub_key).toString("hex");
      const node = nodes().find((one) => one.pub_key === key);
      if (node === undefined) throw new LndError("nodeNotFound");
      const own = knownOf(served().ledger?.channelsOf(key));
      return {
        node,
        num_channels: own.length,
        total_capacity: String(own.reduce((sum, { terms }) => sum + terms.capacity, 0n)),
        channels: include_channels ? await mapInTurns(own, describeEdge) : [],
      };
    },
    GetChanInfo({ chan_id, chan_point }) {
      if (chan_id === "0" && chan_point === "") throw new LndError("channelUnspecified");
      const { ledger } = served();
      const channel = chan_id === "0" ? ledger?.channelAt(chan_point) : ledger?.channelOf(chan_id);
      if (channel === undefined || !isKnown(channel, served().identity))
        throw new LndError("edgeNotFound");
      return describeEdge(channel);
    },
    SubscribeChannelGraph: (_request, call) => served().streams.graph.subscribe(call.signal),
  };
}

/** Mirrors: lnd rpcserver GetNetworkInfo. */
function describeNetwork(nodeCount: number, channels: readonly Channel[]): lnd.NetworkInfoInput {
  // lnd divides by the number of nodes with channels, and so by zero.
  if (channels.length === 0) return { avg_out_degree: Number.NaN };
  const sizes = channels
    .map(({ terms }) => Number(terms.capacity))
    .sort((one, other) => one - other);
  const degrees = new Map<string, number>();
  for (const { terms } of channels) {
    for (const one of [terms.funder, terms.fundee]) degrees.set(one, (degrees.get(one) ?? 0) + 1);
  }
  const total = sizes.reduce((sum, size) => sum + size, 0);
  const middle = Math.floor(sizes.length / 2);
  const upper = sizes[middle] ?? 0;
  const median = sizes.length % 2 === 1 ? upper : (upper + (sizes[middle - 1] ?? 0)) / 2;
  return {
    graph_diameter: diameterOf(channels),
    avg_out_degree: (2 * channels.length) / nodeCount,
    max_out_degree: Math.max(...degrees.values()),
    num_nodes: nodeCount,
    num_channels: channels.length,
    total_network_capacity: total,
    avg_channel_size: total / channels.length,
    min_channel_size: sizes[0] ?? 0,
    max_channel_size: sizes.at(-1) ?? 0,
    median_channel_size_sat: Math.floor(median),
  };
}

/** Each node's betweenness, also as a share of the highest. */
function describeCentrality(channels: readonly Channel[]) {
  const centrality = betweennessOf(channels);
  const highest = Math.max(0, ...centrality.values()) || 1;
  return Object.fromEntries(
    [...centrality].map(([key, value]) => [key, { value, normalized_value: value / highest }]),
  );
}
