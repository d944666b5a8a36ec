import type { Ledger } from "@leaderlab/ledger";
import { type ChannelOrder, clusterName, LabNetwork, type LabNode } from "@leaderlab/lnd-sim";
import * as z from "zod";
import type { Cluster } from "../cluster/running-cluster.ts";
import { parseSpan } from "../time/parse-span.ts";
import { periodSchema } from "../time/span-schema.ts";
import { readYaml } from "./read-scenario.ts";
import { channelSchema, peerName } from "./scenario.ts";

/** The chain and the channels of a cluster and its peers. */
export function networkOf(ledger: Ledger, cluster: Cluster, peers: readonly LabNode[]): LabNetwork {
  return new LabNetwork(ledger, () => [...leaderOf(cluster), ...peers]);
}

/** The cluster as one node of its network: whoever leads it; empty when no node serves. */
export function leaderOf({ nodes }: Pick<Cluster, "nodes">): readonly LabNode[] {
  const leader = nodes.find(({ state, isElected }) => state === "SERVER_ACTIVE" && isElected);
  const serving = leader ?? nodes.find(({ state }) => state === "SERVER_ACTIVE");
  if (serving === undefined) return [];
  const { adminMacaroon } = serving;
  return [{ name: clusterName, adminMacaroon, connect: () => serving.connect() }];
}

/** The content of a file for `leaderlab up --network`. */
const networkSchema = z.strictObject({
  peers: z.array(peerName).max(10).default([]).describe("nodes outside of the cluster"),
  channels: z.array(channelSchema).max(50).default([]),
  mineEvery: periodSchema.exactOptional().describe("finds a block this often, in the lab's time"),
});

/** Peers and channels that a lab has from its start. */
export interface NetworkPlan {
  readonly peers: readonly string[];
  readonly channels: readonly ChannelOrder[];
  readonly mineEveryMs: number | undefined;
}

/** Reads such a file: YAML or JSON. Throws a ScenarioError that names the place of each mistake. */
export function readNetworkPlan(text: string, file: string): NetworkPlan {
  const { mineEvery, ...plan } = readYaml(networkSchema, text, file);
  return { ...plan, mineEveryMs: mineEvery === undefined ? undefined : parseSpan(mineEvery) };
}
