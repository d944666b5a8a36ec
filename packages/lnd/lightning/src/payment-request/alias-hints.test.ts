import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, createInvoice, ln, pay } from "../testing/memory-lab.ts";

const lab = await createChainLab();
const start = () => lab.start("--protocol.option-scid-alias");
const [alice, bob, carol] = [await start(), await start(), await start()];
await lab.open(alice, bob);
const { id, text } = await lab.open(bob, carol, { private: true });

async function payByRealId() {
  const hop = { node_id: bob.key, chan_id: id, fee_base_msat: 2000, cltv_expiry_delta: 80 };
  const invoice = await createInvoice(carol, { value: 1000, route_hints: [{ hop_hints: [hop] }] });
  return (await pay(alice, { ...invoice, max_parts: 1 })).status;
}

test("a private channel that 0.9.0 stored forwards by its real ID too, which its invoices have", async () => {
  const { terms } = lab.ledger.channelAt(text) ?? assert.fail("no channel");
  assert.equal(await payByRealId(), "FAILED");
  // 0.9.0 stored `hasAliases`, but not this field.
  Reflect.deleteProperty(terms, "requiresAlias");
  await lab.clock.advance(86_400_000);
  assert.equal(await payByRealId(), "SUCCEEDED");
  const hinted = await createInvoice(carol, { value: 1000, private: true });
  const { route_hints } = await alice.call(ln.DecodePayReq, { pay_req: hinted.payment_request });
  assert.notEqual(route_hints[0]?.hop_hints[0]?.chan_id, id);
  assert.equal((await pay(alice, hinted)).status, "SUCCEEDED");
});
