import assert from "node:assert/strict";
import { test } from "node:test";
import { bytes, createMemoryLab, invoices, ln, pay } from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const onTheFly = "--gc-canceled-invoices-on-the-fly";
const listMemos = async (node: MemoryNode) =>
  (await node.call(ln.ListInvoices)).invoices.map(({ memo }) => memo);

async function addAndCancel(node: MemoryNode, memo: string): Promise<void> {
  const { r_hash } = await node.call(ln.AddInvoice, { memo });
  await node.call(invoices.CancelInvoice, { payment_hash: r_hash });
}

test("on the fly, an invoice is deleted when it is canceled or expires, and subscribers still hear of it", async () => {
  const lab = createMemoryLab();
  const node = await lab.start();
  await addAndCancel(node, "canceled earlier");
  await lab.restart(node, onTheFly);
  await addAndCancel(node, "canceled");
  await node.call(ln.AddInvoice, { memo: "open" });
  const expiring = { memo: "expiring", expiry: 60, r_preimage: bytes(32) };
  const { r_hash } = await node.call(ln.AddInvoice, expiring);
  const updates = node.stream(invoices.SubscribeSingleInvoice, { r_hash });
  assert.equal((await updates.one()).state, "OPEN");
  await lab.clock.advance(61_000);
  assert.equal((await updates.one()).state, "CANCELED");
  assert.deepEqual(await listMemos(node), ["canceled earlier", "open"]);
  await node.call(ln.AddInvoice, expiring);
});

test("on the fly, canceling a held invoice fails its payment", async () => {
  const lab = createMemoryLab();
  const [payer, payee] = [await lab.start(), await lab.start(onTheFly)];
  const hash = bytes(32);
  const { payment_request } = await payee.call(invoices.AddHoldInvoice, { hash, value: 1 });
  assert.equal((await pay(payer, { payment_request })).status, "IN_FLIGHT");
  await payee.call(invoices.CancelInvoice, { payment_hash: hash });
  await lab.clock.advance(1);
  const { payments } = await payer.call(ln.ListPayments, { include_incomplete: true });
  assert.deepEqual([payments[0]?.status, await listMemos(payee)], ["FAILED", []]);
});

test("on startup, canceled invoices are deleted", async () => {
  const lab = createMemoryLab();
  const node = await lab.start();
  await addAndCancel(node, "canceled");
  await node.call(ln.AddInvoice, { memo: "open" });
  await lab.restart(node, "--gc-canceled-invoices-on-startup");
  assert.deepEqual(await listMemos(node), ["open"]);
});
