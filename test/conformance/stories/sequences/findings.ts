/** Each chapter repeats, in a few steps, a difference that a random sequence has found. */
import { pick, resetMissionControl, viewResults } from "../bug-reports/shared.ts";
import { failures, type Line, openLine } from "../chain/line-network.ts";
import { close, connect, mineEach, open, payHeld, recordPayment } from "../chain/steps.ts";
import { defineStory } from "../play-story.ts";
import { keysend } from "../stores/shared.ts";
import type { InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, carol, foreignAddress, list, unknownHash, url64 } from "../values.ts";
import { scriptHashAddress } from "./actions/wallet.ts";
import { stabilize } from "./views.ts";

const reasons = viewResults((payment) => pick(payment, "status failure_reason"));

/** Waits until carol holds a part of an invoice. */
function untilPartHeld(s: Story, { hash }: InvoiceRef): Promise<void> {
  return s.until(carol, `/v1/invoice/${hash}`, (reply) => list(reply, "htlcs").length > 0);
}

/** A payment finds a route for only one of its two parts, and the payee then cancels the invoice. */
async function lastReason(s: Story, v: Line): Promise<void> {
  const limit = { time_lock_delta: 80, base_fee_msat: 1000, max_htlc_msat: 30_000_000 };
  await s.ask(bob, "POST", "/v1/chanpolicy", { chan_point: v.bc.point, ...limit });
  await s.untilKnown(v.bc, [alice], (policy) => at(policy, "max_htlc_msat") === "30000000");
  const invoice = await s.invoice("half", carol, { value: 50_000 });
  // The fee limit pays for one part.
  const request = { payment_request: invoice.request, fee_limit_sat: 1, timeout_seconds: 600 };
  const payment = s.open(alice, "POST", "/v2/router/send", request);
  await untilPartHeld(s, invoice);
  await s.take("one part", payment, { count: 3, ...reasons });
  await s.post("cancel", carol, "/v2/invoices/cancel", { payment_hash: b64(invoice.hash) });
  await s.take("canceled", payment, reasons);
  await s.get("stored", alice, "/v1/payments?include_incomplete=true", {
    only: ["payments.0.status", "payments.0.failure_reason"],
  });
  await s.settleHtlcs();
}

/** `--max-cltv-expiry` also limits fee estimates, and the HTLCs of a route that a client has built. */
async function maxExpiry(s: Story): Promise<void> {
  await resetMissionControl(s);
  const invoice = await s.invoice("far", carol, { value: 1000, cltv_expiry: 250 });
  await s.post("probe", alice, "/v2/router/route/estimatefee", {
    payment_request: invoice.request,
  });
  for (const final_cltv_delta of [260, 220]) {
    const built = await s.ask(alice, "POST", "/v2/router/route", {
      amt_msat: 1_000_000,
      hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
      payment_addr: b64(invoice.addr),
      final_cltv_delta,
    });
    await s.post(
      `final delta of ${final_cltv_delta}`,
      alice,
      "/v2/router/route/send",
      { payment_hash: b64(invoice.hash), route: at(built, "route") },
      { only: ["status", "failure.code", "failure.failure_source_index"] },
    );
    await s.settleHtlcs();
  }
  await s.pay("routed", alice, { payment_request: invoice.request }, failures);
}

/** With option-scid-alias, a private channel forwards only under its alias. */
async function scidAlias(s: Story, v: Line): Promise<void> {
  await s.fund(bob, 1_000_000);
  const hidden = await open(s, "hidden", bob, carol, { private: true });
  // The public channel no longer carries these payments.
  const policy = { time_lock_delta: 80, base_fee_msat: 1000 };
  await s.ask(bob, "POST", "/v1/chanpolicy", {
    chan_point: v.bc.point,
    ...policy,
    max_htlc_msat: 1_000_000,
  });
  await s.untilKnown(v.bc, [alice], (known) => at(known, "max_htlc_msat") === "1000000");
  const pay = async (title: string, { request }: InvoiceRef) => {
    await resetMissionControl(s);
    await s.pay(title, alice, { payment_request: request, max_parts: 1 }, failures);
  };
  const hinted = await s.invoice("hinted", carol, { value: 2000, private: true });
  await s.get("hint", alice, `/v1/payreq/${hinted.request}`, { only: ["route_hints"] });
  await pay("by alias", hinted);
  const hop = {
    node_id: s.key.bob,
    chan_id: hidden.id,
    fee_base_msat: 2000,
    cltv_expiry_delta: 80,
  };
  await pay(
    "by real ID",
    await s.invoice("real", carol, { value: 2000, route_hints: [{ hop_hints: [hop] }] }),
  );
  const outdated = await s.invoice("outdated", carol, { value: 2000, private: true });
  await s.ask(bob, "POST", "/v1/chanpolicy", {
    chan_point: hidden.point,
    ...policy,
    base_fee_msat: 3000,
  });
  await s.pause(1);
  await pay("after a new fee", outdated);
  await s.post("forwards", bob, "/v1/switch", {});
  await s.get("received", carol, `/v1/invoice/${hinted.hash}`, { only: ["htlcs.0.chan_id"] });
}

/** A wallet knows an output until the transaction that spends it has confirmed. */
async function spentLease(s: Story): Promise<void> {
  await s.fund(carol, 100_000);
  const outpoint = at(
    await s.ask(carol, "POST", "/v2/wallet/utxos", { max_confs: 9 }),
    "utxos.0.outpoint",
  );
  const lease = { id: b64(unknownHash), outpoint };
  const leaseAndRelease = async (when: string) => {
    await s.post(`lease ${when}`, carol, "/v2/wallet/utxos/lease", lease);
    await s.post(`release ${when}`, carol, "/v2/wallet/utxos/release", lease, { view: stabilize });
  };
  await leaseAndRelease("unspent");
  await s.ask(carol, "POST", "/v1/transactions", {
    addr: foreignAddress,
    amount: 10_000,
    sat_per_vbyte: 2,
  });
  await s.pause(1);
  await leaseAndRelease("in the mempool");
  await s.mine(1);
  await leaseAndRelease("confirmed");
}

/** Without anchors, an HTLC is dust unless it also covers the fee of its second-level transaction. */
async function dustWithoutAnchors(s: Story): Promise<void> {
  await s.fund(carol, 1_000_000);
  await connect(s, carol, alice);
  await open(s, "static", carol, alice, { commitment_type: "STATIC_REMOTE_KEY", private: true });
  for (const value of [600, 695, 800]) {
    const { hash } = await payHeld(s, `held ${value}`, carol, alice, { value });
    for (const [node, peer] of [
      [carol, alice],
      [alice, carol],
    ] as const) {
      await s.get(`${value} at ${node}`, node, "/v1/channels", {
        query: { peer: url64(s.key[peer]) },
        view: (reply) =>
          pick(at(reply, "channels.0"), "local_balance remote_balance commit_fee commit_weight"),
      });
    }
    await s.ask(alice, "POST", "/v2/invoices/cancel", { payment_hash: b64(hash) });
    await s.settleHtlcs();
  }
}

/** A force close gives a held dust HTLC to the miners, and its invoice never learns of that. */
async function trimmedHtlc(s: Story): Promise<void> {
  await s.fund(carol, 1_000_000);
  const channel = await open(s, "trimmed", carol, alice, { private: true, push_sat: 0 });
  const terms = { value: 200, cltv_expiry: 30 };
  const held = [];
  for (const name of ["settled", "expired"]) {
    const invoice = await s.hold(name, alice, terms);
    const request = { payment_request: invoice.request, outgoing_chan_ids: [channel.id] };
    s.open(carol, "POST", "/v2/router/send", request);
    await s.until(
      alice,
      `/v1/invoice/${invoice.hash}`,
      (reply) => at(reply, "state") === "ACCEPTED",
    );
    held.push(invoice);
  }
  const [settled, expired] = held as [InvoiceRef, InvoiceRef];
  const updates = await s.subscribe(alice, `/v2/invoices/subscribe/${url64(expired.hash)}`);
  await close(s, carol, channel, "force=true");
  await mineEach(s, 4);
  await recordPayment(s, "payment", carol, settled);
  await s.post("settle", alice, "/v2/invoices/settle", { preimage: b64(settled.preimage) });
  await s.get("invoice", alice, `/v1/invoice/${settled.hash}`, { only: ["state", "amt_paid_sat"] });
  await s.mine(12);
  await s.take(
    "the other invoice",
    updates,
    viewResults((invoice) => at(invoice, "state")),
  );
  await s.get("transactions", carol, "/v1/transactions", {
    view: (reply) =>
      list(reply, "transactions")
        .filter((item) => at(item, "amount") === "0")
        .map((item) => pick(item, "amount num_confirmations total_fees")),
  });
}

/** A peer accepts only a segwit address for a cooperative close. */
async function closeToLegacyAddress(s: Story, v: Line): Promise<void> {
  const view = async (when: string) => {
    for (const node of [alice, bob]) {
      await s.get(`${when}: channels of ${node}`, node, "/v1/channels", {
        view: (reply) =>
          list(reply, "channels")
            .filter((item) => at(item, "chan_id") === v.ab.id)
            .map((item) => pick(item, "active chan_status_flags")),
      });
      await s.get(`${when}: pending at ${node}`, node, "/v1/channels/pending", {
        view: (reply) => list(reply, "waiting_close_channels").length,
      });
    }
  };
  const path = `/v1/channels/${v.ab.path}`;
  const stream = s.open(alice, "DELETE", `${path}?delivery_address=${scriptHashAddress}`);
  await s.take("close", stream, { count: 1, seconds: 6 });
  await view("at first");
  await s.mine(6);
  await s.pause(8);
  await view("later");
  await s.pay(
    "pay",
    alice,
    { ...keysend(s, "stuck", bob, 1000), outgoing_chan_ids: [v.ab.id] },
    failures,
  );
  await s.streamed("close again", alice, "DELETE", path, { count: 1, seconds: 6 });
  await s.streamed("close by the peer", bob, "DELETE", path, { count: 1, seconds: 6 });
  await s.streamed("force close", alice, "DELETE", `${path}?force=true`, { count: 1, seconds: 6 });
}

export const findingsStory = defineStory<Line>({
  flags: ["--max-cltv-expiry=300", "--protocol.option-scid-alias"],
  chapters: {
    network: openLine,
    last_reason: lastReason,
    max_expiry: maxExpiry,
    scid_alias: scidAlias,
    spent_lease: spentLease,
    dust_without_anchors: dustWithoutAnchors,
    trimmed_htlc: trimmedHtlc,
    legacy_address: closeToLegacyAddress,
  },
});
