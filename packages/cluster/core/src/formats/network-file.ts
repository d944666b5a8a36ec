import { parseDuration } from "@leaderlab/clock";
import type { ChannelOrder } from "@leaderlab/lnd-sim";
import * as z from "zod";
import { periodSchema } from "../time/span-schema.ts";
import { channelSchema, peerNameSchema } from "./network-schemas.ts";
import { readDocument } from "./read-document.ts";

/** The schema of the file passed to `leaderlab up --network`. */
const networkSchema = z.strictObject({
  peers: z.array(peerNameSchema).max(10).default([]).describe("nodes outside the cluster"),
  channels: z.array(channelSchema).max(50).default([]),
  mineEvery: periodSchema.exactOptional().describe("mines a block at this interval of lab time"),
});

const example = `peers: [bob]
channels:
  - { from: lnd, to: bob, capacity: 1000000 }`;

/** The peers and channels to create when the lab starts. */
export interface NetworkPlan {
  readonly peers: readonly string[];
  readonly channels: readonly ChannelOrder[];
  readonly mineEveryMs: number | undefined;
}

/**
 * Parses a network file in YAML or JSON. Throws a ScenarioError with the position of each mistake.
 */
export function readNetworkPlan(text: string, file: string): NetworkPlan {
  const { mineEvery, ...plan } = readDocument(networkSchema, text, { name: file, example });
  return { ...plan, mineEveryMs: mineEvery === undefined ? undefined : parseDuration(mineEvery) };
}
