import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type Lnd, type Network, startLnd, startNetwork } from "./index.ts";

/** Starts a payment as an app would, and resolves when its HTLC is out. */
async function startPayment(node: Lnd, request: lnd.routerrpc.SendPaymentRequestInput) {
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  const settings = { metadata: { macaroon: node.macaroon } };
  const order = { ...request, fee_limit_sat: 100 };
  const sent = { resolve: () => {} };
  const isSent = new Promise<void>((resolve) => Object.assign(sent, { resolve }));
  const ended = (async () => {
    let last: lnd.Payment | undefined;
    for await (last of client.serverStream(lnd.router.methods.SendPaymentV2, order, settings))
      if (last.htlcs.length > 0) sent.resolve();
    return `${last?.status} ${last?.failure_reason}`;
  })().finally(() => client.close());
  await Promise.race([isSent, ended]);
  return { ended };
}

const succeeded = "SUCCEEDED FAILURE_REASON_NONE";
const rejected = "FAILED FAILURE_REASON_INCORRECT_PAYMENT_DETAILS";

describe("a stuck payment over channels", () => {
  let network: Network;
  before(async () => {
    network = await startNetwork({
      nodes: ["app", "bob"],
      channels: [{ from: "app", to: "bob", capacity: 1_000_000 }],
      lndFlags: ["--accept-keysend"],
    });
  });
  after(() => network.stop());
  const stick = async (outcome: "settle" | "hold" = "settle") => {
    const { counterparty } = network;
    const created = await counterparty.createInvoice({ satoshis: 5000, outcome });
    assert.deepEqual(await counterparty.failNextPayment("stuck"), { code: "IN_FLIGHT" });
    const payment = await startPayment(network.node("app"), { payment_request: created.invoice });
    assert.equal((await counterparty.lookupInvoice(created.invoice)).state, "open");
    return { ...created, ...payment };
  };

  test("succeeds when its invoice is settled, also if that is a hold invoice", async () => {
    for (const outcome of ["settle", "hold"] as const) {
      const { invoice, ended } = await stick(outcome);
      assert.equal((await network.counterparty.settleInvoice(invoice)).state, "settled");
      assert.equal(await ended, succeeded);
    }
  });

  test("fails when its invoice is canceled", async () => {
    const { invoice, ended } = await stick();
    assert.equal((await network.counterparty.cancelInvoice(invoice)).state, "canceled");
    assert.equal(await ended, rejected);
  });

  test("fails alone when it is canceled by its hash, so that a retry succeeds", async () => {
    const { invoice, paymentHash, ended } = await stick();
    assert.equal((await network.counterparty.cancelInvoice(paymentHash)).state, "open");
    assert.equal(await ended, rejected);
    await assert.rejects(network.counterparty.cancelInvoice(paymentHash), { kind: "notFound" });
    const retry = await startPayment(network.node("app"), { payment_request: invoice });
    assert.equal(await retry.ended, succeeded);
  });

  test("is released by its hash if it is a keysend", async () => {
    const preimage = Buffer.alloc(32, 7);
    const { grpcHost, cert, macaroon } = network.node("bob");
    const bob = createRpcClient(grpcHost, { ca: Buffer.from(cert) });
    const { identity_pubkey } = await bob
      .unary(lnd.lightning.methods.GetInfo, {}, { metadata: { macaroon } })
      .finally(() => bob.close());
    await network.counterparty.failNextPayment("stuck");
    const { ended } = await startPayment(network.node("app"), {
      dest: Buffer.from(identity_pubkey, "hex"),
      amt: 21,
      payment_hash: sha256(preimage),
      dest_custom_records: { 5482373484: preimage },
    });
    const released = await network.counterparty.settleInvoice(sha256(preimage).toString("hex"));
    assert.deepEqual([released.state, released.payee, await ended], ["settled", "bob", succeeded]);
  });

  test("needs a route like any other", async () => {
    const { counterparty } = network;
    const { invoice } = await counterparty.createInvoice({ satoshis: 2_000_000 });
    await counterparty.failNextPayment("stuck");
    await assert.rejects(counterparty.pay(invoice), { reason: "insufficient_balance" });
  });

  test("is timed out on chain if nobody releases it", async () => {
    const { ended } = await stick();
    await network.counterparty.mine(100);
    assert.match(await ended, /^FAILED/);
  });
});

test("a payment gets stuck without channels too, from outside or from a peer", async () => {
  await using node = await startLnd({ directPayments: true });
  const { counterparty } = node;
  for (const from of [null, "alice"]) {
    if (from !== null) await counterparty.createInvoice();
    const { invoice } = await counterparty.createInvoice({ payee: "lnd", satoshis: 10 });
    await counterparty.failNextPayment("stuck");
    const payment = await counterparty.pay(invoice);
    assert.deepEqual([payment.status, payment.from], ["held", from]);
    assert.equal((await counterparty.lookupInvoice(invoice)).state, "open");
    assert.equal((await counterparty.settleInvoice(invoice)).state, "settled");
  }
});
