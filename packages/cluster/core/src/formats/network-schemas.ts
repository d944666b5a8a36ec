import * as z from "zod";

/** The schema of a peer's name. A peer is a node outside the cluster. */
export const peerNameSchema = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,30}$/, { error: "may only contain a-z, 0-9 and -" });
const satoshis = z.int().min(0).max(16_777_215);

/** A channel to open when a lab or a scenario starts. */
export const channelSchema = z.strictObject({
  from: peerNameSchema.describe("a peer, or lnd for the cluster"),
  to: peerNameSchema,
  capacity: satoshis.min(20_000).describe("in satoshis"),
  pushed: satoshis.exactOptional().describe("the other side's initial balance"),
});
