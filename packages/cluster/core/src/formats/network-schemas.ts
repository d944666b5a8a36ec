import { maxChannelFee, peerNameAdvice, peerNamePattern } from "@leaderlab/lnd-sim/network-options";
import * as z from "zod";

/** The schema of a peer's name. A peer is a node outside the cluster. */
export const peerNameSchema = z
  .string()
  .regex(peerNamePattern, { error: `takes ${peerNameAdvice}` });
const satoshis = z.int().min(0).max(16_777_215);
const fee = z.int().min(0).max(maxChannelFee).exactOptional();

/** A channel to open when a lab or a scenario starts. */
export const channelSchema = z.strictObject({
  from: peerNameSchema.describe("a peer, or lnd for the cluster"),
  to: peerNameSchema,
  capacity: satoshis.min(20_000).describe("in satoshis"),
  pushed: satoshis.exactOptional().describe("the other side's initial balance"),
  private: z.boolean().exactOptional().describe("keeps it unannounced"),
  baseFeeMsat: fee.describe("what `from` charges to forward a payment; default 1000"),
  feeRatePpm: fee.describe("the funder's fee rate, in parts per million; default 1"),
});
