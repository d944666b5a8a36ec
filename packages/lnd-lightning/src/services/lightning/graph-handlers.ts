import { mapInTurns } from "@leaderlab/clock";
import type { Channel } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeEdge, describeLedgerNode, isInGraph } from "../../channels/describe-graph.ts";
import { computeBetweenness, computeDiameter } from "../../channels/graph-metrics.ts";
import { describeGraphNode } from "../../node/describe-node.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Returns the graph handlers. Without a ledger, the graph contains only this node. */
export function graphHandlers({ getNodeInfo, getServices }: HandlerDeps): LightningHandlers {
  const filterInGraph = (channels: readonly Channel[] = []) =>
    channels.filter((channel) => isInGraph(channel, getServices().identity));
  const nodes = (): readonly lnd.LightningNodeInput[] => {
    const { ledger } = getServices();
    const ledgerNodes = ledger?.nodes.flatMap(
      ({ identity }) => describeLedgerNode(ledger, identity) ?? [],
    );
    return ledgerNodes ?? [describeGraphNode(getNodeInfo())];
  };
  return {
    async DescribeGraph({ include_unannounced }) {
      const visibleChannels = filterInGraph(getServices().ledger?.channels).filter(
        ({ terms }) => include_unannounced || !terms.isPrivate,
      );
      return { nodes: nodes(), edges: await mapInTurns(visibleChannels, describeEdge) };
    },
    GetNetworkInfo: () =>
      describeNetwork(nodes().length, filterInGraph(getServices().ledger?.channels)),
    GetNodeMetrics({ types }) {
      if (!types.includes("BETWEENNESS_CENTRALITY")) return {};
      return {
        betweenness_centrality: describeCentrality(filterInGraph(getServices().ledger?.channels)),
      };
    },
    async GetNodeInfo({ pub_key, include_channels, include_auth_proof }) {
      if (include_auth_proof && !include_channels) throw new LndError("authProofAlone");
      if (pub_key.length !== 66) throw new LndError("vertexTextLength", pub_key.length);
      const key = readHex(pub_key).toString("hex");
      const node = nodes().find((node) => node.pub_key === key);
      if (node === undefined) throw new LndError("nodeNotFound");
      const nodeChannels = filterInGraph(getServices().ledger?.channelsOf(key));
      return {
        node,
        num_channels: nodeChannels.length,
        total_capacity: String(nodeChannels.reduce((sum, { terms }) => sum + terms.capacity, 0n)),
        channels: include_channels ? await mapInTurns(nodeChannels, describeEdge) : [],
      };
    },
    GetChanInfo({ chan_id, chan_point }) {
      if (chan_id === "0" && chan_point === "") throw new LndError("channelUnspecified");
      const { ledger } = getServices();
      const channel = chan_id === "0" ? ledger?.channelAt(chan_point) : ledger?.channelOf(chan_id);
      if (channel === undefined || !isInGraph(channel, getServices().identity))
        throw new LndError("edgeNotFound");
      return describeEdge(channel);
    },
    SubscribeChannelGraph: (_request, call) => getServices().streams.graph.subscribe(call.signal),
  };
}

/** Builds the GetNetworkInfo response. Mirrors: lnd rpcserver GetNetworkInfo. */
function describeNetwork(nodeCount: number, channels: readonly Channel[]): lnd.NetworkInfoInput {
  // Without channels, lnd divides by zero here.
  if (channels.length === 0) return { avg_out_degree: Number.NaN };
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
