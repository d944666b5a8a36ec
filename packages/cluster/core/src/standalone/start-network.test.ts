import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { after, before, describe, test } from "node:test";
import type * as lnd from "@leaderlab/proto/lnd";
import { invoices, lightning, router, walletKit } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { startNetwork } from "./index.ts";

const timeout = 60_000;
const names = ["alice", "bob", "carol"] as const;
type Name = (typeof names)[number];

/** alice —1,000,000, 200,000 pushed→ bob —2,000,000→ carol, as recorded from real nodes. */
async function startThree() {
  const network = await startNetwork({
    nodes: names,
    lndFlags: ["--accept-keysend"],
    channels: [
      { from: "alice", to: "bob", capacity: 1_000_000, pushed: 200_000 },
      { from: "bob", to: "carol", capacity: 2_000_000 },
    ],
  });
  const clients = Object.fromEntries(
    names.map((name) => {
      const { rpcAddress, cert } = network.node(name);
      return [name, createRpcClient(rpcAddress, { ca: Buffer.from(cert) })];
    }),
  ) as Record<Name, RpcClient>;
  const metadata = (name: Name) => ({ metadata: { macaroon: network.node(name).macaroon } });
  const keys = {} as Record<Name, string>;
  for (const name of names) {
    const { methods } = lightning;
    const info = await clients[name].unary(methods.GetInfo, {}, metadata(name));
    keys[name] = info.identity_pubkey;
  }
  const pay = async (request: Partial<lnd.routerrpc.SendPaymentRequestInput>) => {
    const { methods } = router;
    const updates: lnd.Payment[] = [];
    const stream = clients.alice.serverStream(
      methods.SendPaymentV2,
      { timeout_seconds: 10, fee_limit_sat: 100, ...request },
      metadata("alice"),
    );
    for await (const update of stream) updates.push(update);
    return updates;
  };
  const stop = async () => {
    for (const client of Object.values(clients)) client.close();
    await network.stop();
  };
  return { network, clients, metadata, keys, pay, [Symbol.asyncDispose]: stop };
}

async function lastStatus(updates: AsyncIterable<lnd.Payment>): Promise<string> {
  let last = "";
  for await (const { status } of updates) last = status;
  return last;
}

test("a held payment fails when blocks come near its end, and its invoice is canceled", {
  timeout,
}, async () => {
  await using network = await startNetwork({ lndFlags: ["--invoices.holdexpirydelta=20"] });
  const [alice, bob] = (["alice", "bob"] as const).map((name) => {
    const { rpcAddress, cert, macaroon } = network.node(name);
    const client = createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
    return { client, settings: { metadata: { macaroon } } };
  });
  assert.ok(alice !== undefined && bob !== undefined);
  const hold = { hash: randomBytes(32), value: 1000, cltv_expiry: 80 };
  const { AddHoldInvoice, SubscribeSingleInvoice } = invoices.methods;
  const { payment_request } = await bob.client.unary(AddHoldInvoice, hold, bob.settings);
  const request = { payment_request, timeout_seconds: 10, fee_limit_sat: 100 };
  const { SendPaymentV2 } = router.methods;
  const paying = lastStatus(alice.client.serverStream(SendPaymentV2, request, alice.settings));
  const states: string[] = [];
  const r_hash = hold.hash;
  for await (const { state } of bob.client.serverStream(
    SubscribeSingleInvoice,
    { r_hash },
    bob.settings,
  )) {
    states.push(state);
    // The HTLC expires 80 blocks after it is sent, plus a few blocks of padding.
    if (state === "ACCEPTED") network.mine(70);
  }
  assert.deepEqual(states, ["OPEN", "ACCEPTED", "CANCELED"]);
  assert.equal(await paying, "FAILED");

  // An invoice that is paid from outside expires by block height too.
  const outside = { ...hold, hash: randomBytes(32) };
  const added = await bob.client.unary(AddHoldInvoice, outside, bob.settings);
  const refused = assert.rejects(network.node("bob").payInvoice(added.payment_request), /refused/);
  const single = { r_hash: outside.hash };
  for await (const { htlcs } of bob.client.serverStream(
    SubscribeSingleInvoice,
    single,
    bob.settings,
  )) {
    if (htlcs[0]?.state !== "ACCEPTED") continue;
    assert.equal(htlcs[0].expiry_height, network.height + 83);
    network.mine(70);
  }
  await refused;
  for (const { client } of [alice, bob]) client.close();
});

describe("three lnds with channels", { timeout }, () => {
  let lab: Awaited<ReturnType<typeof startThree>>;
  before(async () => {
    lab = await startThree();
  });
  after(() => lab[Symbol.asyncDispose]());

  test("balances, routes and a payment over bob are those of real nodes", async () => {
    // The recorded balances are those of unused channels.
    await using lab = await startThree();
    const { methods } = lightning;
    const { channels } = await lab.clients.alice.unary(
      methods.ListChannels,
      {},
      lab.metadata("alice"),
    );
    assert.equal(channels.length, 1);
    assert.equal(channels[0]?.local_balance, "798778");
    assert.equal(channels[0]?.commit_fee, "562");
    assert.equal(channels[0]?.active, true);
    const invoice = await lab.clients.carol.unary(
      methods.AddInvoice,
      { value: 10_000, memo: "coffee" },
      lab.metadata("carol"),
    );
    const { routes } = await lab.clients.alice.unary(
      methods.QueryRoutes,
      { pub_key: lab.keys.carol, amt: 10_000 },
      lab.metadata("alice"),
    );
    const [route] = routes;
    assert.equal(route?.total_amt_msat, "10001010");
    assert.equal(route?.total_time_lock, lab.network.height + 160);
    assert.deepEqual(
      route?.hops.map(({ pub_key, fee_msat, expiry }) => [pub_key, fee_msat, expiry]),
      [
        [lab.keys.bob, "1010", lab.network.height + 80],
        [lab.keys.carol, "0", lab.network.height + 80],
      ],
    );
    const updates = await lab.pay({ payment_request: invoice.payment_request });
    assert.deepEqual(
      updates.map(({ status, htlcs }) => [status, htlcs.length]),
      [
        ["IN_FLIGHT", 0],
        ["IN_FLIGHT", 1],
        ["SUCCEEDED", 1],
      ],
    );
    assert.equal(updates.at(-1)?.fee_msat, "1010");
    const { channels: later } = await lab.clients.alice.unary(
      methods.ListChannels,
      {},
      lab.metadata("alice"),
    );
    assert.equal(later[0]?.local_balance, "788776");
    assert.equal(later[0]?.remote_balance, "210001");
    assert.equal(later[0]?.total_satoshis_sent, "10001");
    const history = await lab.clients.bob.unary(methods.ForwardingHistory, {}, lab.metadata("bob"));
    assert.equal(history.forwarding_events[0]?.fee_msat, "1010");
    await assert.rejects(
      lab.pay({ payment_request: invoice.payment_request }),
      /invoice is already paid/,
    );
  });

  test("a probe fails at the payee, a keysend arrives, and too much is refused", async () => {
    const dest = Buffer.from(lab.keys.carol, "hex");
    const updates = await lab.pay({ dest, amt: 100, payment_hash: randomBytes(32) });
    // The reason is known before the payment ends.
    assert.deepEqual(
      updates.map(({ status }) => status),
      ["IN_FLIGHT", "IN_FLIGHT", "IN_FLIGHT", "FAILED"],
    );
    const failed = updates.at(-1);
    assert.equal(failed?.failure_reason, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS");
    assert.equal(failed?.htlcs[0]?.failure?.failure_source_index, 2);
    const preimage = randomBytes(32);
    const { createHash } = await import("node:crypto");
    const payment_hash = createHash("sha256").update(preimage).digest();
    const dest_custom_records = { "5482373484": preimage };
    const sent = await lab.pay({ dest, amt: 50, payment_hash, dest_custom_records });
    assert.equal(sent.at(-1)?.status, "SUCCEEDED");
    const { methods } = lightning;
    const { invoices } = await lab.clients.carol.unary(
      methods.ListInvoices,
      {},
      lab.metadata("carol"),
    );
    assert.equal(invoices.at(-1)?.is_keysend, true);
    assert.equal(invoices.at(-1)?.state, "ACCEPTED");
    assert.equal(invoices.at(-1)?.preimage_released, true);
    const tooMuch = await lab.pay({ dest, amt: 1_500_000, payment_hash: randomBytes(32) });
    assert.deepEqual(
      tooMuch.map(({ failure_reason }) => failure_reason),
      ["FAILURE_REASON_NONE", "FAILURE_REASON_INSUFFICIENT_BALANCE"],
    );
  });

  test("a route is built and sent over; its fee is asked for", async () => {
    const { methods } = router;
    const invoice = await lab.clients.carol.unary(
      lightning.methods.AddInvoice,
      { value: 2000 },
      lab.metadata("carol"),
    );
    const hop_pubkeys = [lab.keys.bob, lab.keys.carol].map((key) => Buffer.from(key, "hex"));
    const { route } = await lab.clients.alice.unary(
      methods.BuildRoute,
      {
        amt_msat: 2_000_000,
        hop_pubkeys,
        payment_addr: invoice.payment_addr,
        final_cltv_delta: 80,
      },
      lab.metadata("alice"),
    );
    assert.ok(route !== null);
    const attempt = await lab.clients.alice.unary(
      methods.SendToRouteV2,
      { payment_hash: invoice.r_hash, route: route as unknown as lnd.RouteInput },
      lab.metadata("alice"),
    );
    assert.equal(attempt.status, "SUCCEEDED");
    const fee = await lab.clients.alice.unary(
      methods.EstimateRouteFee,
      { dest: Buffer.from(lab.keys.carol, "hex"), amt_sat: 10_000 },
      lab.metadata("alice"),
    );
    assert.equal(fee.routing_fee_msat, "1010");
    assert.equal(fee.time_lock_delay, String(lab.network.height + 163));
  });

  test("coins are set aside for a transaction, which is signed and published", async () => {
    const { methods } = walletKit;
    const alice = lab.metadata("alice");
    const to = await lab.clients.bob.unary(
      lightning.methods.NewAddress,
      { type: "TAPROOT_PUBKEY" },
      lab.metadata("bob"),
    );
    const funded = await lab.clients.alice.unary(
      methods.FundPsbt,
      { raw: { outputs: { [to.address]: 70_000 } }, sat_per_vbyte: 2 },
      alice,
    );
    const leases = await lab.clients.alice.unary(methods.ListLeases, {}, alice);
    assert.deepEqual(leases.locked_utxos, funded.locked_utxos);
    const final = await lab.clients.alice.unary(
      methods.FinalizePsbt,
      { funded_psbt: funded.funded_psbt },
      alice,
    );
    const published = await lab.clients.alice.unary(
      methods.PublishTransaction,
      { tx_hex: final.raw_final_tx },
      alice,
    );
    assert.equal(published.publish_error, "");
    lab.network.mine();
    const { utxos } = await lab.clients.bob.unary(methods.ListUnspent, {}, lab.metadata("bob"));
    assert.ok(utxos.some(({ amount_sat }) => amount_sat === "70000"));
  });

  test("a payment fails on request, once", async () => {
    const request = async () => {
      const { methods } = lightning;
      const invoice = await lab.clients.carol.unary(
        methods.AddInvoice,
        { value: 10 },
        lab.metadata("carol"),
      );
      return lab.pay({ payment_request: invoice.payment_request });
    };
    lab.network.failNextPayment("FAILURE_REASON_TIMEOUT");
    assert.equal((await request()).at(-1)?.failure_reason, "FAILURE_REASON_TIMEOUT");
    assert.equal((await request()).at(-1)?.status, "SUCCEEDED");
  });
});
