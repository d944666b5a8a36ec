import { close, mineEach, payHeld, recordPayment } from "../chain/steps.ts";
import type { ChannelRef, InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, type Fields, list, type NodeName } from "../values.ts";
import {
  lookUp,
  openToPayee,
  type Shared,
  settle,
  subscribeTo,
  summaries,
  tryChanges,
  watchBlocks,
} from "./shared.ts";

/** The CSV delay of every channel in the story. */
export const csvDelay = 8;

const finalDelta = 40;
const briefly = { seconds: 1, close: true, ...summaries };

/** Sends one part of a payment over a channel, and leaves it in flight. */
async function sendPart(s: Story, channel: ChannelRef, invoice: InvoiceRef, amounts: Fields) {
  const built = await s.ask(alice, "POST", "/v2/router/route", {
    amt_msat: amounts["part"],
    final_cltv_delta: finalDelta,
    outgoing_chan_id: channel.id,
    hop_pubkeys: [b64(s.key.bob)],
  });
  const mpp_record = { payment_addr: b64(invoice.addr), total_amt_msat: amounts["total"] };
  const hop = { ...(at(built, "route.hops.0") as Fields), mpp_record };
  const route = { ...(at(built, "route") as Fields), hops: [hop] };
  s.open(alice, "POST", "/v2/router/route/send", { payment_hash: b64(invoice.hash), route });
  await s.pause(1);
}

const countCloses = (s: Story, title: string, node: NodeName) =>
  s.get(title, node, "/v1/channels/pending", {
    view: (reply) =>
      ["waiting_close_channels", "pending_force_closing_channels"].map(
        (key) => list(reply, key).length,
      ),
  });

/** The payer never returns. The payee goes on chain by itself, and loses the part that is dust. */
export async function dustLost(s: Story, { ab }: Shared): Promise<void> {
  const invoice = await s.hold("partial", bob, { value: 50_000, cltv_expiry: finalDelta });
  for (const part of [49_900_000, 100_000])
    await sendPart(s, ab, invoice, { part, total: 50_000_000 });
  await s.until(bob, `/v1/invoice/${invoice.hash}`, (reply) => at(reply, "state") === "ACCEPTED");
  const all = await s.subscribe(bob, "/v1/invoices/subscribe");
  const single = await subscribeTo(s, invoice);
  await s.stop(alice);
  await settle(s, "settle", invoice);
  await s.mine(finalDelta - 17);
  await countCloses(s, "17 blocks before the expiry", bob);
  await mineEach(s, 1);
  await countCloses(s, "16 blocks before the expiry", bob);
  await watchBlocks(s, "closing", invoice, csvDelay + 10);
  await s.take("its stream", single, briefly);
  await s.take("all invoices", all, briefly);
  await lookUp(s, "at the end", invoice);
  await tryChanges(s, "at the end", invoice);
  await s.streamed("replay", bob, "GET", "/v1/invoices/subscribe?settle_index=1", briefly);
  await s.start(alice);
  await mineEach(s, 4);
  await recordPayment(s, "payer", alice, invoice);
}

/** Returns a chapter in which the payee settles after a force close, and collects on chain. */
export const claimedAfterCloseBy = (closer: NodeName) => async (s: Story) => {
  const channel = await openToPayee(s, `closed-by-${closer}`);
  const invoice = await payHeld(s, `claimed-${closer}`, alice, bob, { value: 30_000 });
  const all = await s.subscribe(bob, "/v1/invoices/subscribe");
  const single = await subscribeTo(s, invoice);
  await close(s, closer, channel, "force=true");
  await mineEach(s, 4);
  await settle(s, "settle", invoice);
  await s.pause(1);
  await lookUp(s, "released", invoice);
  await watchBlocks(s, "claiming", invoice, csvDelay + 6);
  await s.take("its stream", single, briefly);
  await s.take("all invoices", all, briefly);
  await recordPayment(s, "payer", alice, invoice);
};

/** The payee releases the preimage, and is then down until the payer has taken its HTLC back. */
export async function timedOut(s: Story): Promise<void> {
  await openToPayee(s, "timed-out");
  const invoice = await payHeld(s, "lost", alice, bob, { value: 40_000 });
  await s.stop(alice);
  await settle(s, "settle", invoice);
  await s.pause(1);
  await s.stop(bob);
  await s.start(alice);
  await s.mine(finalDelta + 3);
  await mineEach(s, 9);
  await recordPayment(s, "payer", alice, invoice);
  await s.start(bob);
  await mineEach(s, 4);
  await lookUp(s, "after the timeout", invoice);
  await s.take("a new stream", await subscribeTo(s, invoice), briefly);
  await tryChanges(s, "after the timeout", invoice);
  await s.stop(bob);
  await s.start(bob);
  await s.get("all invoices after a restart", bob, "/v1/invoices", {
    view: (reply) => summaries.view(list(reply, "invoices").map((result) => ({ result }))),
  });
}
