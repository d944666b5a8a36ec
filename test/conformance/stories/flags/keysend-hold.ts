import { pick } from "../bug-reports/shared.ts";
import { failures } from "../chain/line-network.ts";
import { startPayment } from "../payments/shared.ts";
import type { Story } from "../story.ts";
import { at, b64, bob, carol, type NodeName } from "../values.ts";

/** The story's `--keysend-hold-time`. It outlasts a restart. */
export const holdSeconds = 25;

/** Sends a keysend from alice, and waits until the payee holds it. */
async function sendHeld(s: Story, name: string, payee: NodeName) {
  const { preimage, hash } = s.secret(name);
  const fields = {
    dest: b64(s.key[payee]),
    amt: 5000,
    payment_hash: b64(hash),
    final_cltv_delta: 40,
    dest_custom_records: { 5482373484: b64(preimage) },
  };
  const payment = startPayment(s, fields);
  const path = `/v1/invoice/${hash}`;
  await s.until(payee, path, (invoice) => at(invoice, "state") === "ACCEPTED");
  await s.get(`${name}: held`, payee, path);
  const finish = async (seconds?: number) => {
    await s.take(`${name}: payment`, payment, { ...failures, ...(seconds && { seconds }) });
    await s.settleHtlcs();
    await s.get(`${name}: ended`, payee, path);
  };
  return { preimage, hash, path, fields, finish };
}

/** Keysends that the payee settles or cancels, and one whose time runs out. */
export async function heldKeysends(s: Story): Promise<void> {
  const updates = await s.subscribe(bob, "/v1/invoices/subscribe");
  const settled = await sendHeld(s, "settled", bob);
  await s.post("settle", bob, "/v2/invoices/settle", { preimage: b64(settled.preimage) });
  await settled.finish();
  const canceled = await sendHeld(s, "canceled", bob);
  await s.post("cancel", bob, "/v2/invoices/cancel", { payment_hash: b64(canceled.hash) });
  await canceled.finish();
  await s.pay("repeat the canceled one", "alice", canceled.fields, failures);
  const late = await sendHeld(s, "late", bob);
  await s.pause(holdSeconds - 5);
  await s.get("late: shortly before", bob, late.path, { only: ["state"] });
  await late.finish(10);
  await s.post("settle too late", bob, "/v2/invoices/settle", { preimage: b64(late.preimage) });
  await s.get("the settled one stays", bob, settled.path, { only: ["state"] });
  const view = (lines: readonly unknown[]) =>
    lines.map((line) => pick(line, "result.state result.add_index result.settle_index"));
  await s.take("updates", updates, { count: 0, view, close: true });
}

/** A restart makes lnd forget the time, so that only blocks end the hold. */
export async function restartedHold(s: Story): Promise<void> {
  const held = await sendHeld(s, "restarted", carol);
  await s.stop(carol);
  await s.start(carol);
  await s.untilPeers(carol, 1);
  await s.pause(holdSeconds + 5);
  await s.get("after the hold time", carol, held.path, { only: ["state"] });
  await s.mine(24);
  await s.get("one block early", carol, held.path, { only: ["state"] });
  await s.mine(1);
  await held.finish();
}
