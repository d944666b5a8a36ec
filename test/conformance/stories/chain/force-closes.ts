import { defineStory } from "../play-story.ts";
import type { ChannelRef, Story } from "../story.ts";
import { alice, at, b64, bob, carol, foreignAddress, mainnetAddress } from "../values.ts";
import {
  close,
  connect,
  mineEach,
  open,
  payHeld,
  recordClosed,
  recordPayment,
  recordPending,
} from "./steps.ts";

interface Shared {
  ab: ChannelRef;
}

const shortDelay = { remote_csv_delay: 8 };

async function setup(s: Story): Promise<void> {
  for (const node of [alice, bob, carol]) await s.fund(node, 4_000_000);
  await connect(s, alice, bob);
  await connect(s, bob, carol);
}

/** The fundee closes a channel in which the funder has an HTLC that it later settles on chain. */
async function payeeCloses(s: Story): Promise<void> {
  const channel = await open(s, "claimed", alice, bob, shortDelay);
  const held = await payHeld(s, "claimed", alice, bob, { value: 30_000 });
  const events = [
    await s.subscribe(alice, "/v1/channels/subscribe"),
    await s.subscribe(bob, "/v1/channels/subscribe"),
  ];
  await close(s, bob, channel, "force=true");
  await recordPending(s, "unconfirmed", [alice, bob]);
  await s.get("counts of the peer", alice, "/v1/getinfo", {
    only: ["num_active_channels", "num_inactive_channels", "num_pending_channels"],
  });
  await s.get("counts of the closer", bob, "/v1/getinfo", {
    only: ["num_active_channels", "num_inactive_channels", "num_pending_channels"],
  });
  await mineEach(s, 1);
  await s.get("peer after one block", alice, "/v1/channels");
  await s.get("balance of the peer after one block", alice, "/v1/balance/channels");
  await recordPending(s, "one block", [alice, bob]);
  await mineEach(s, 2);
  await s.get("peer after three blocks", alice, "/v1/channels");
  await recordPending(s, "three blocks", [alice, bob]);
  await mineEach(s, 2);
  await s.post("settle", bob, "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await s.pause(1);
  await s.get("invoice", bob, `/v1/invoice/${held.hash}`, { only: ["state", "amt_paid_sat"] });
  await recordPending(s, "settled", [alice, bob]);
  await recordPayment(s, "payer before the claim", alice, held);
  await mineEach(s, 2);
  await recordPayment(s, "payer after the claim", alice, held);
  await recordPending(s, "claimed", [alice, bob]);
  await mineEach(s, 10);
  await recordClosed(s, "end", [alice, bob]);
  await recordPending(s, "end", [alice, bob]);
  for (const stream of events) {
    await s.take(`events of ${stream.node}`, stream, {
      count: 1,
      close: true,
      view: (lines) => lines.map((line) => at(line, "result.type")),
    });
  }
  await s.get("transactions of the closer", bob, "/v1/transactions", {
    query: { start_height: s.height - 17 },
    ignore: ["block_height", "num_confirmations"],
  });
}

/** The payer closes, the payee cancels, and the payer has to wait for the expiry. */
async function payerTimesOut(s: Story): Promise<void> {
  const channel = await open(s, "expired", bob, carol, shortDelay);
  const held = await payHeld(s, "expired", bob, carol, { value: 40_000 });
  const dust = await payHeld(s, "dust", bob, carol, { value: 200 });
  await close(s, bob, channel, "force=true");
  await recordPayment(s, "dust fails at once", bob, dust);
  await mineEach(s, 5);
  await s.post("cancel", carol, "/v2/invoices/cancel", { payment_hash: b64(held.hash) });
  await s.pause(1);
  await recordPayment(s, "payer after the cancel", bob, held);
  await recordPending(s, "canceled", [bob, carol]);
  await recordClosed(s, "canceled", [carol]);
  await s.mine(35);
  await mineEach(s, 2);
  await recordPending(s, "before the expiry", [bob]);
  await mineEach(s, 3);
  await recordPayment(s, "payer after the expiry", bob, held);
  await recordPending(s, "expired", [bob]);
  await s.mine(96);
  await mineEach(s, 4);
  await recordPending(s, "balance swept", [bob]);
  await s.mine(38);
  await mineEach(s, 6);
  await recordClosed(s, "end", [bob]);
}

/** A forwarded HTLC is claimed on chain downstream, and settled off chain upstream. */
async function forwarded(s: Story, v: Shared): Promise<void> {
  v.ab = await open(s, "ab", alice, bob, shortDelay);
  const channel = await open(s, "bc", carol, bob, { ...shortDelay, push_sat: 200_000 });
  await s.mine(5);
  await s.untilKnown(channel, [alice]);
  const settled = await payHeld(s, "forwarded", alice, carol, { value: 50_000 });
  const lost = await payHeld(s, "abandoned", alice, carol, { value: 20_000, cltv_expiry: 45 });
  await s.get("htlcs of the forwarder", bob, "/v1/channels");
  await close(s, bob, channel, "force=true");
  await recordPending(s, "unconfirmed", [bob]);
  await mineEach(s, 5);
  await recordPending(s, "five blocks", [bob, carol]);
  await s.post("settle", carol, "/v2/invoices/settle", { preimage: b64(settled.preimage) });
  await s.pause(1);
  await recordPending(s, "settled", [carol]);
  await mineEach(s, 3);
  await recordPayment(s, "payer after the claim", alice, settled);
  await recordPending(s, "claimed", [bob, carol]);
  await s.post("forwards", bob, "/v1/switch", {});
  await mineEach(s, 2);
  await s.mine(36);
  await mineEach(s, 5);
  await recordPayment(s, "payer after the expiry", alice, lost);
  await s.get("upstream channel", alice, "/v1/channels");
  await mineEach(s, 9);
  await recordClosed(s, "end", [bob, carol]);
}

/** The payee closes a channel without anchors, and the payer takes its HTLC back directly. */
async function withoutAnchors(s: Story): Promise<void> {
  const channel = await open(s, "static", carol, bob, {
    ...shortDelay,
    commitment_type: "STATIC_REMOTE_KEY",
  });
  const held = await payHeld(s, "static", carol, bob, { value: 25_000 });
  await s.get("channel", carol, "/v1/channels");
  await close(s, bob, channel, "force=true");
  await mineEach(s, 5);
  await recordPending(s, "five blocks", [bob, carol]);
  await mineEach(s, 5);
  await s.mine(30);
  await mineEach(s, 6);
  await recordPayment(s, "payer", carol, held);
  await recordClosed(s, "end", [bob, carol]);
}

async function bothClose(s: Story, v: Shared): Promise<void> {
  await close(s, bob, v.ab, "force=true");
  const stream = s.open(alice, "DELETE", `/v1/channels/${v.ab.path}?force=true`);
  await s.take("the peer closes too", stream, { count: 1, close: true });
  await s.get("pending at the peer", alice, "/v1/channels/pending");
  await mineEach(s, 10);
  await recordClosed(s, "end", [alice, bob]);
  await s.get("sweeps", alice, "/v2/wallet/sweeps", {
    query: { verbose: "true", start_height: s.height - 10 },
    ignore: ["block_height", "num_confirmations"],
  });
}

/** Balances that are too small to have an output, or to pay for their own sweep. */
async function smallBalances(s: Story): Promise<void> {
  const channel = await open(s, "empty", alice, bob, { push_sat: 0, ...shortDelay });
  await close(s, bob, channel, "force=true");
  await s.get("waiting", bob, "/v1/channels/pending");
  await mineEach(s, 6);
  await recordClosed(s, "end", [alice, bob]);
  const order = {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 100_000,
    push_sat: 400,
    sat_per_vbyte: 2,
  };
  const pending = s.point("pending", await s.post("open", alice, "/v1/channels", order));
  await close(s, alice, pending, "force=true");
  await s.get("closer of a pending channel", alice, "/v1/channels/pending");
  await s.get("peer of a pending channel", bob, "/v1/channels/pending");
  await mineEach(s, 6);
  for (const node of [alice, bob])
    await s.get(`${node} after six blocks`, node, "/v1/channels/pending");
}

/** Cooperative closes, in which the two sides negotiate the fee. */
async function cooperative(s: Story): Promise<void> {
  const channel = await open(s, "upfront", carol, bob, { close_address: foreignAddress });
  const attempt = (title: string, query: string) =>
    s.streamed(title, carol, "DELETE", `/v1/channels/${channel.path}?${query}`, { seconds: 4 });
  await attempt("delivery to mainnet", `delivery_address=${mainnetAddress}`);
  await attempt("maximum below the rate", "sat_per_vbyte=5&max_fee_per_vbyte=2");
  await attempt("rate and target", "sat_per_vbyte=5&target_conf=2");
  const byFundee = await close(s, bob, channel, "sat_per_vbyte=3");
  for (const node of [bob, carol])
    await s.get(`transaction at ${node}`, node, "/v1/transactions", {
      only: ["transactions.length"],
    });
  await mineEach(s, 3);
  await s.take("end of the fundee's stream", byFundee, { seconds: 4, close: true });
  await recordClosed(s, "by the fundee", [bob, carol]);
  const busy = await open(s, "busy", carol, bob);
  const held = await payHeld(s, "draining", carol, bob, { value: 10_000 });
  const draining = await close(s, carol, busy, "no_wait=true&sat_per_vbyte=20");
  await s.get("listed while draining", carol, "/v1/channels");
  await s.post("settle", bob, "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await s.take("drained", draining, { count: 1 });
  await mineEach(s, 4);
  await s.take("end of the funder's stream", draining, { seconds: 4, close: true });
  await recordClosed(s, "by the funder", [bob, carol]);
}

/** The payee is offline while its HTLC expires, so the payer takes the channel on chain. */
async function offlinePayee(s: Story): Promise<void> {
  await open(s, "stuck", bob, carol, shortDelay);
  const held = await payHeld(s, "stuck", bob, carol, { value: 15_000, cltv_expiry: 24 });
  await s.stop(carol);
  await s.mine(25);
  await mineEach(s, 1);
  await s.get("before the expiry", bob, "/v1/channels", {
    only: ["channels.0.active", "channels.0.pending_htlcs"],
  });
  await mineEach(s, 1);
  await s.get("at the expiry", bob, "/v1/channels/pending", {
    only: ["waiting_close_channels.0.channel.chan_status_flags"],
  });
  await mineEach(s, 6);
  await recordPayment(s, "payer", bob, held);
  await s.start(carol);
  await mineEach(s, 4);
  await s.get("invoice", carol, `/v1/invoice/${held.hash}`, { only: ["state"] });
  await s.get("closed at the payee", carol, "/v1/channels/closed", {
    only: ["channels.-1.close_type", "channels.-1.settled_balance"],
  });
}

/** Cooperative closes, and force closes with HTLCs that are settled, canceled, forwarded, too small or expired. */
export const forceClosesStory = defineStory<Shared>({
  flags: [],
  chapters: {
    setup,
    payee_closes: payeeCloses,
    payer_times_out: payerTimesOut,
    forwarded,
    without_anchors: withoutAnchors,
    both_close: bothClose,
    cooperative,
    offline_payee: offlinePayee,
    small_balances: smallBalances,
  },
});
