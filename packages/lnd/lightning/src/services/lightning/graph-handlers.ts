import { mapInTurns } from "@leaderlab/clock";
import { goQuote } from "@leaderlab/golang";
import type { Channel } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeEdge, describeGraphMember } from "../../channels/describe-graph.ts";
import { computeBetweenness, computeDiameter } from "../../channels/graph-metrics.ts";
import { describeGraphNode } from "../../node/describe-node.ts";
import { selectStoreRules } from "../../stores/store-rules.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Returns the graph handlers. Without a ledger, the graph contains only this node. */
export function graphHandlers({
  getNodeInfo,
  getServices,
  config,
}: HandlerDeps): LightningHandlers {
  const getGraph = () => {
    const { ledger, identity } = getServices();
    return ledger?.gossip.viewOf(identity);
  };
  return {
    async DescribeGraph({ include_unannounced }) {
      const graph = getGraph();
      if (graph === undefined) return { nodes: [describeGraphNode(getNodeInfo())] };
      const channels = graph.channels.filter(
        ({ isAnnounced }) => include_unannounced || isAnnounced,
      );
      return {
        nodes: graph.nodes.toSorted().map((node) => describeGraphMember(graph, node)),
        edges: await mapInTurns(channels, (channel) => describeEdge(graph, channel)),
      };
    },
    GetNetworkInfo() {
      const { ledger, identity } = getServices();
      const graph = getGraph();
      // lnd's graph cache has the node itself only once it has had a channel.
      const hasHadChannel = ledger?.channelsOf(identity).some(({ policies }) => policies.size > 0);
      const nodeCount = (graph?.nodes.length ?? 1) - (hasHadChannel ? 0 : 1);
      return describeNetwork(nodeCount, graph?.channels ?? []);
    },
    GetNodeMetrics({ types }) {
      if (!types.includes("BETWEENNESS_CENTRALITY")) return {};
      return { betweenness_centrality: describeCentrality(getGraph()?.channels ?? []) };
    },
    async GetNodeInfo({ pub_key, include_channels, include_auth_proof }) {
      if (include_auth_proof && !include_channels) throw new LndError("authProofAlone");
      if (pub_key.length !== 66) throw new LndError("vertexTextLength", pub_key.length);
      const key = readHex(pub_key).toString("hex");
      const graph = getGraph();
      if (graph === undefined && key === getServices().identity)
        return { node: describeGraphNode(getNodeInfo()) };
      if (!graph?.hasNode(key)) throw new LndError("nodeNotFound");
      const channels = graph.channelsOf(key);
      const listed = channels.filter(({ isAnnounced }) => include_channels && isAnnounced);
      return {
        node: describeGraphMember(graph, key),
        num_channels: channels.length,
        total_capacity: String(channels.reduce((sum, { terms }) => sum + terms.capacity, 0n)),
        channels: await mapInTurns(listed, (channel) => describeEdge(graph, channel)),
      };
    },
    GetChanInfo({ chan_id, chan_point }) {
      if (chan_id === "0" && chan_point === "") throw new LndError("channelUnspecified");
      const point = chan_id === "0" ? readOutpoint(chan_point) : undefined;
      const graph = getGraph();
      const channel = point ? getServices().ledger?.channelAt(point) : graph?.channelOf(chan_id);
      if (channel && graph?.has(channel)) return describeEdge(graph, channel);
      throw selectStoreRules(config).createEdgeError(point);
    },
    SubscribeChannelGraph: (_request, call) => getServices().streams.graph.subscribe(call.signal),
  };
}

/** Validates and normalizes `TXID:INDEX`. Mirrors: btcd wire.NewOutPointFromString. */
function readOutpoint(text: string): string {
  const [txid = "", index, ...rest] = text.split(":");
  if (index === undefined || rest.length > 0) throw new LndError("outpointFormat");
  if (txid.length !== 64) throw new LndError("outpointTxid");
  const normalized = readHex(txid).toString("hex");
  if (!/^\d+$/.test(index)) throw new LndError("outpointIndex", goQuote(index), "invalid syntax");
  if (Number(index) >= 2 ** 32)
    throw new LndError("outpointIndex", goQuote(index), "value out of range");
  return `${normalized}:${Number(index)}`;
}

/** Builds the GetNetworkInfo response. Mirrors: lnd rpcserver GetNetworkInfo. */
function describeNetwork(nodeCount: number, channels: readonly Channel[]): lnd.NetworkInfoInput {
  // Without nodes, lnd divides by zero here.
  if (channels.length === 0) return { num_nodes: nodeCount, avg_out_degree: 0 / nodeCount };
  const sizes = channels.map(({ terms }) => Number(terms.capacity)).sort((a, b) => a - b);
  const degrees = new Map<string, number>();
  for (const { terms } of channels) {
    for (const node of [terms.funder, terms.fundee])
      degrees.set(node, (degrees.get(node) ?? 0) + 1);
  }
  const total = sizes.reduce((sum, size) => sum + size, 0);
  const middle = Math.floor(sizes.length / 2);
  const upper = sizes[middle] ?? 0;
  const median = sizes.length % 2 === 1 ? upper : (upper + (sizes[middle - 1] ?? 0)) / 2;
  return {
    graph_diameter: computeDiameter(channels),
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

/** Returns each node's betweenness centrality, both absolute and normalized. */
function describeCentrality(channels: readonly Channel[]) {
  const centrality = computeBetweenness(channels);
  const highest = Math.max(0, ...centrality.values()) || 1;
  return Object.fromEntries(
    [...centrality].map(([key, value]) => [key, { value, normalized_value: value / highest }]),
  );
}
