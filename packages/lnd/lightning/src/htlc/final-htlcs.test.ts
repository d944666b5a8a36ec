import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { bytes, createInvoice, invoices, ln } from "../testing/memory-lab.ts";
import { outcomeOf, type Pair, startPair } from "../testing/probes.ts";

const flag = "--store-final-htlc-resolutions";
const preimage = bytes(32);
const hash = createHash("sha256").update(preimage).digest();

async function payHeldInvoice({ bob, pay }: Pair, value = 50_000) {
  const { payment_request } = await bob.call(invoices.AddHoldInvoice, { hash, value });
  assert.equal(await pay({ payment_request }), "IN_FLIGHT");
}

test("LookupHtlcResolution reports resolved incoming HTLCs, also after a restart", async () => {
  const pair = await startPair([flag]);
  const { alice, bob, openChannel, pay, restart, mine } = pair;
  const { id: chan_id } = await openChannel();
  const lookUp = (htlc_index: number, node = bob) =>
    node.call(ln.LookupHtlcResolution, { chan_id, htlc_index });
  await pay(await createInvoice(bob, { value: 5 }));
  await payHeldInvoice(pair);
  assert.equal(await outcomeOf(lookUp(1)), "NOT_FOUND htlc unknown");
  assert.equal(await outcomeOf(lookUp(0, alice)), "NOT_FOUND htlc unknown");
  await bob.call(invoices.CancelInvoice, { payment_hash: hash });
  await mine();
  await restart(bob, flag);
  assert.deepEqual(await lookUp(0), { settled: true, offchain: true });
  assert.deepEqual(await lookUp(1), { settled: false, offchain: true });
  assert.equal((await bob.call(ln.GetInfo)).store_final_htlc_resolutions, true);
});

test("an HTLC that is claimed after a force close was resolved on chain", async () => {
  const pair = await startPair([flag]);
  const { alice, bob, openChannel, fund, mine } = pair;
  const { id: chan_id, point: channel_point } = await openChannel();
  await fund(bob, 100_000);
  await payHeldInvoice(pair);
  await alice.stream(ln.CloseChannel, { channel_point, force: true }).next();
  await bob.call(invoices.SettleInvoice, { preimage });
  for (let blocks = 0; blocks < 10; blocks++) await mine();
  assert.deepEqual(await bob.call(ln.LookupHtlcResolution, { chan_id }), {
    settled: true,
    offchain: false,
  });
});

for (const closer of ["alice", "bob"] as const) {
  test(`a dust HTLC has failed on chain once ${closer}'s force close is final`, async () => {
    const pair = await startPair([flag]);
    const { id: chan_id, point: channel_point } = await pair.openChannel();
    const lookUp = () => pair.bob.call(ln.LookupHtlcResolution, { chan_id });
    await payHeldInvoice(pair, 200);
    await pair[closer].stream(ln.CloseChannel, { channel_point, force: true }).next();
    assert.equal(await outcomeOf(lookUp()), "NOT_FOUND htlc unknown");
    for (let blocks = 0; blocks < 6; blocks++) await pair.mine();
    assert.deepEqual(await lookUp(), { settled: false, offchain: false });
  });
}

test("without the flag, LookupHtlcResolution is unavailable", async () => {
  const { bob } = await startPair([]);
  assert.match(await outcomeOf(bob.call(ln.LookupHtlcResolution)), /^UNAVAILABLE cannot lookup/);
});
