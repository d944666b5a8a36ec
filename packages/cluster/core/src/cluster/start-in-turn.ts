import { type AwaitCampaignOptions, awaitCampaign } from "./await-campaign.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ClusterNode } from "./cluster-node.ts";

/** Starts a node, and resolves once it has joined the election, so that the next one queues behind it. */
export async function startInTurn(
  node: ClusterNode,
  cluster: Cluster,
  options: Pick<AwaitCampaignOptions, "database" | "campaignTimeoutMs">,
): Promise<void> {
  const { timeline, clock } = cluster;
  const afterSeq = timeline.events.at(-1)?.seq ?? 0;
  await node.start();
  await cluster.finish(awaitCampaign({ name: node.name, timeline, afterSeq, clock, ...options }));
}
