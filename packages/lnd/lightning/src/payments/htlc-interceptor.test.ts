import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { bytes, createChainLab, invoices, ln, router, send } from "../testing/memory-lab.ts";

const preimage = bytes(32);

/** alice pays carol's hold invoice through bob, whose interceptor resumes the HTLC. */
async function passForward(...flags: string[]) {
  const lab = await createChainLab();
  const [alice, bob, carol] = [await lab.start(), await lab.start(...flags), await lab.start()];
  await lab.open(alice, bob);
  await lab.open(bob, carol);
  const client = bob.bidi(router.HtlcInterceptor);
  const order = { hash: sha256(preimage), value: 5000 };
  const { payment_request } = await carol.call(invoices.AddHoldInvoice, order);
  send(alice, { payment_request, max_parts: 1 });
  const offer = await client.one();
  const key = { incoming_circuit_key: { ...offer.incoming_circuit_key } };
  client.send({ ...key, action: "RESUME" });
  await lab.clock.advance(1000);
  /** Lets carol settle, and returns alice's status and what bob has received and sent. */
  const settle = async () => {
    await lab.clock.advance(5000);
    await carol.call(invoices.SettleInvoice, { preimage });
    await lab.clock.advance(5000);
    const { payments } = await alice.call(ln.ListPayments, { include_incomplete: true });
    const [incoming, outgoing] = (await bob.call(ln.ListChannels)).channels;
    return [payments[0]?.status, incoming?.total_satoshis_received, outgoing?.total_satoshis_sent];
  };
  return { lab, alice, bob, carol, client, offer, key, settle };
}

/** The last release that offers a resumed forward again. */
const repeating = "--sim.version=0.21.3";

test("with --requireinterceptor, a restarted node lets a resumed HTLC settle without a client", async () => {
  const { lab, bob, settle } = await passForward("--requireinterceptor");
  await lab.restart(bob, "--requireinterceptor");
  assert.deepEqual(await bob.bidi(router.HtlcInterceptor).take(), []);
  assert.deepEqual(await settle(), ["SUCCEEDED", "5001", "5000"]);
});

test("before 0.21.4, such a node offers the resumed HTLC to its next client", async () => {
  const { lab, bob, offer, key, settle } = await passForward(repeating, "--requireinterceptor");
  await lab.restart(bob, repeating, "--requireinterceptor");
  const client = bob.bidi(router.HtlcInterceptor);
  assert.deepEqual(await client.one(), offer);
  client.send({ ...key, action: "RESUME" });
  assert.deepEqual(await settle(), ["SUCCEEDED", "5001", "5000"]);
});

test("failing the repeat after the payer's restart loses the amount, even if the payee restarts", async () => {
  const { lab, alice, carol, client, offer, key, settle } = await passForward(repeating);
  await lab.restart(alice);
  assert.deepEqual(await client.one(), offer);
  client.send({ ...key, action: "FAIL" });
  await lab.clock.advance(1000);
  await lab.restart(carol);
  assert.deepEqual(await settle(), ["FAILED", "0", "5000"]);
});
