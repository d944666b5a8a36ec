import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import type { ChannelCluster } from "./channel-cluster.ts";
import { maxStartMs } from "./lnd-client.ts";
import { waitFor } from "./wait-for.ts";

/**
 * Leaves an invoice released but not collected, by freezing LDK until the leader has ended.
 * Returns the function that waits for the invoice to become final on the successor.
 */
export async function holdReleasedInvoice(cluster: ChannelCluster) {
  const { leader, ldk } = cluster;
  const preimage = randomBytes(32);
  const hash = createHash("sha256").update(preimage).digest();
  const lookUp = () => cluster.leader.call(`/v1/invoice/${hash.toString("hex")}`);
  const awaitState = (pattern: RegExp) =>
    waitFor(`an invoice that is ${pattern}`, async () => {
      const invoice = await lookUp();
      return pattern.test(invoice?.state) && invoice;
    });
  const request = { hash: hash.toString("base64"), value: 1000, private: true };
  const invoice = await leader.read("/v2/invoices/hodl", "payment_request", request);
  const paid = ldk.pay(invoice, maxStartMs);
  await awaitState(/ACCEPTED/);
  process.kill(ldk.pid, "SIGSTOP");
  await leader.call("/v2/invoices/settle", { preimage: preimage.toString("base64") });
  const { state, preimage_released } = await lookUp();
  assert.deepEqual([state, preimage_released], ["ACCEPTED", true], "The invoice is not released.");
  void leader.process.ended.then(() => process.kill(ldk.pid, "SIGCONT"));
  return async () => {
    const { state, amt_paid_sat } = await awaitState(/SETTLED|CANCELED/);
    return { "the released invoice": { state, amt_paid_sat, "LDK has its preimage": await paid } };
  };
}
