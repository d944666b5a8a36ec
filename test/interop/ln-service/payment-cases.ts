import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertFails,
  column,
  type Foreign,
  follow,
  lnService,
  type Party,
  received,
  sha256,
  startParties,
} from "./client.ts";

/** The TLV type of the record that carries a keysend payment's preimage. */
const keysendType = "5482373484";

/** Creates an invoice, with the details needed to pay it without the payment request. */
async function invoiceOf({ ln, key }: Party, tokens: number) {
  const { id, payment, request, secret } = await ln.createInvoice({ tokens });
  const total_mtokens = `${tokens}000`;
  const details = { id, payment, tokens, total_mtokens, destination: key, cltv_delta: 80 };
  return { id, request, secret, details };
}

/** Invoices, payments, routes and forwards. */
export function paymentCases(): void {
  test("an invoice is added, decoded, paid over bob and listed; bob earns the fee", async () => {
    await using lab = await startParties();
    const { alice, bob, carol } = lab;
    const invoice = follow(carol.ln.subscribeToInvoices(), "invoice_updated");
    const forward = follow(bob.ln.subscribeToForwards(), "forward");
    const ended = follow(alice.ln.subscribeToPastPayments(), "payment");
    const paying = follow(alice.ln.subscribeToPayments(), "paying");
    await received(carol, "SubscribeInvoices");
    await received(bob, "SubscribeHtlcEvents");
    await received(alice, "TrackPayments");
    const { id, request, secret } = await invoiceOf(carol, 1500);
    assert.equal((await alice.ln.decodePaymentRequest({ request })).destination, carol.key);
    assert.equal(lnService.parsePaymentRequest({ request }).id, id);
    assert.equal((await alice.ln.getRoutingFeeEstimate({ request })).fee_mtokens, "1001");
    const paid = await alice.ln.pay({ request });
    assert.deepEqual([paid.secret, paid.hops.length, paid.fee_mtokens], [secret, 2, "1001"]);
    await paying((one) => one.id === id);
    assert.equal((await ended()).id, id);
    assert.equal((await invoice(({ is_confirmed }) => is_confirmed)).received, 1500);
    const { in_channel, in_payment } = await forward((one) => one.secret === secret);
    assert.deepEqual(column((await bob.ln.getForwards()).forwards, "fee_mtokens"), ["1001"]);
    assert.deepEqual(column((await carol.ln.getInvoices()).invoices, "id"), [id]);
    assert.equal((await alice.ln.getPayment({ id })).is_confirmed, true);
    const past = follow(alice.ln.subscribeToPastPayment({ id }), "confirmed");
    assert.equal((await past()).secret, secret);
    await assertFails(alice.ln.pay({ request }), /already paid/);
    const htlc = { channel: in_channel, payment: in_payment };
    await assertFails(bob.ln.getSettlementStatus(htlc), /LookupHtlcResolution.*Uninitiated/);
  });

  test("every payment method succeeds", async () => {
    await using lab = await startParties();
    const { alice, bob, carol } = lab;
    const { ln } = alice;
    const found = async (details: object) => [(await ln.getRouteToDestination(details)).route];
    const built = async (details: object) => [
      (await ln.getRouteThroughHops({ ...details, public_keys: [bob.key, carol.key] })).route,
    ];
    const calculated = async (details: Foreign) => {
      const { channels } = await ln.getNetworkGraph();
      const { current_block_height: height } = await ln.getHeight();
      const mtokens = details.total_mtokens;
      return [lnService.routeFromChannels({ ...details, channels, height, mtokens }).route];
    };
    const ways: ((invoice: Foreign) => Promise<Foreign>)[] = [
      ({ request }) => ln.payViaPaymentRequest({ request }),
      ({ details }) => ln.payViaPaymentDetails(details),
      async ({ id, details }) => ln.payViaRoutes({ id, routes: await found(details) }),
      async ({ id, details }) => ln.payViaRoutes({ id, routes: await built(details) }),
      ({ request }) => follow(ln.subscribeToPayViaRequest({ request }), "confirmed")(),
      ({ details }) => follow(ln.subscribeToPayViaDetails(details), "confirmed")(),
      async ({ id, details }) =>
        follow(ln.subscribeToPayViaRoutes({ id, routes: await calculated(details) }), "success")(),
    ];
    for (const way of ways) {
      const invoice = await invoiceOf(carol, 800);
      assert.equal((await way(invoice)).secret, invoice.secret, String(way));
    }
    assert.equal((await ln.getPayments()).payments.length, ways.length);
  });

  test("a keysend payment arrives with its preimage", async () => {
    await using lab = await startParties({ lndFlags: ["--accept-keysend"] });
    const { alice, carol } = lab;
    const value = "07".repeat(32);
    const id = sha256(value);
    const messages = [{ type: keysendType, value }];
    await alice.ln.payViaPaymentDetails({ destination: carol.key, tokens: 10, id, messages });
    const invoice = await carol.ln.getInvoice({ id });
    assert.deepEqual([invoice.is_push, invoice.received], [true, 10]);
  });

  test("held payments are settled or cancelled, and then deleted", async () => {
    await using lab = await startParties();
    const { alice, carol } = lab;
    const { ln } = alice;
    const hold = async (secret: string) => {
      const id = sha256(secret);
      const { request } = await carol.ln.createHodlInvoice({ id, tokens: 9 });
      const updated = follow(carol.ln.subscribeToInvoice({ id }), "invoice_updated");
      const outcome = ln.pay({ request });
      await updated(({ is_held }) => is_held);
      assert.deepEqual(column((await ln.getPendingPayments()).payments, "id"), [id]);
      return { id, outcome };
    };
    const secret = "01".repeat(32);
    const settled = await hold(secret);
    await carol.ln.settleHodlInvoice({ secret });
    assert.equal((await settled.outcome).secret, secret);
    const cancelled = await hold("02".repeat(32));
    const rejected = assertFails(cancelled.outcome, /PaymentRejectedByDestination/);
    await carol.ln.cancelHodlInvoice({ id: cancelled.id });
    await rejected;

    const failed = async () => column((await ln.getFailedPayments()).payments, "id");
    await ln.deleteFailedPayAttempts();
    assert.deepEqual(await failed(), [cancelled.id]);
    await ln.deleteFailedPayments();
    assert.deepEqual(await failed(), []);
    await ln.pay({ request: (await invoiceOf(carol, 1)).request });
    await ln.deletePayment({ id: settled.id });
    assert.equal((await ln.getPayments()).payments.length, 1);
    await ln.deletePayments();
    assert.deepEqual((await ln.getPayments()).payments, []);
  });

  test("probes find what can be paid, and mission control learns from them", async () => {
    await using lab = await startParties();
    const { alice, bob, carol } = lab;
    const { ln } = alice;
    const target = { destination: carol.key, tokens: 1000 };
    const hop = { from: bob.key, to: carol.key, mtokens: "1000000" };
    const before = (await ln.getForwardingConfidence(hop)).confidence;
    assert.equal((await ln.isDestinationPayable(target)).is_payable, true);
    const backwards = { destination: alice.key, tokens: 1000 };
    assert.equal((await carol.ln.isDestinationPayable(backwards)).is_payable, false);
    const { route } = await ln.probeForRoute(target);
    assert.deepEqual(column(route.hops, "public_key"), [bob.key, carol.key]);
    const probed = await follow(ln.subscribeToProbeForRoute(target), "probe_success")();
    assert.equal(probed.route.fee_mtokens, route.fee_mtokens);
    assert.ok((await ln.getForwardingConfidence(hop)).confidence > before);
    // ln-service divides by a million once too often, and so reports 0 for every route.
    assert.deepEqual(await ln.getRouteConfidence({ hops: route.hops }), { confidence: 0 });
    assert.ok(column((await ln.getForwardingReputations()).nodes, "public_key").includes(bob.key));
    await ln.deleteForwardingReputations();
    assert.deepEqual((await ln.getForwardingReputations()).nodes, []);
    assert.equal((await ln.getPathfindingSettings()).baseline_success_rate, 600_000);
  });

  test("bob intercepts each forward", async () => {
    await using lab = await startParties();
    const { alice, bob, carol } = lab;
    const intercepted = follow(bob.ln.subscribeToForwardRequests(), "forward_request");
    await received(bob, "HtlcInterceptor");
    const first = await invoiceOf(carol, 300);
    const paid = alice.ln.pay({ request: first.request });
    const forward = await intercepted();
    assert.deepEqual([forward.hash, forward.tokens], [first.id, 300]);
    forward.accept();
    assert.equal((await paid).secret, first.secret);
    const second = await invoiceOf(carol, 400);
    const failed = assertFails(
      alice.ln.pay({ request: second.request }),
      /FailedToFindPossibleRoute/,
    );
    (await intercepted()).reject();
    await failed;
  });
}
