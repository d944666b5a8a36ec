import { outcome } from "../bug-reports/shared.ts";
import { connect, open, payHeld, recordPayment } from "../chain/steps.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, keysendRecord, list, nodeNames, url64 } from "../values.ts";
import {
  lookUp,
  openToPayee,
  reconnect,
  type Shared,
  settle,
  subscribeTo,
  summaries,
  tryChanges,
} from "./shared.ts";

const briefly = { seconds: 1, ...summaries };
const balance = { only: ["local_balance", "unsettled_local_balance"] };

export async function network(s: Story, v: Shared): Promise<void> {
  for (const node of nodeNames) await s.fund(node, 4_000_000);
  await connect(s, carol, bob);
  await open(s, "cb", carol, bob, { private: true });
  v.ab = await openToPayee(s, "ab");
}

/** Each kind of invoice, on a channel that stays up. */
export async function collected(s: Story): Promise<void> {
  const all = await s.subscribe(bob, "/v1/invoices/subscribe");
  const ordinary = await s.invoice("ordinary", bob, { value: 1000 });
  let single = await subscribeTo(s, ordinary);
  await s.pay("pay", alice, { payment_request: ordinary.request }, outcome);
  await s.take("ordinary: its stream", single, { close: true });
  await s.take("ordinary: all invoices", all, { count: 2 });
  await tryChanges(s, "ordinary", ordinary);

  const held = await payHeld(s, "held", alice, bob, { value: 2000 });
  single = await subscribeTo(s, held);
  await settle(s, "hold: settle", held);
  await s.take("hold: its stream", single, { close: true });
  await s.take("hold: all invoices", all, { count: 1 });

  const refunded = await payHeld(s, "refunded", alice, bob, { value: 3000 });
  single = await subscribeTo(s, refunded);
  await s.post("cancel", bob, "/v2/invoices/cancel", { payment_hash: b64(refunded.hash) });
  await s.take("canceled while held: its stream", single, { close: true });
  await s.settleHtlcs();
  await tryChanges(s, "canceled while held", refunded);

  const { preimage, hash } = s.secret("keysend");
  const records = { [keysendRecord]: b64(preimage) };
  const spontaneous = { dest: b64(s.key.bob), amt: 4000 };
  const keysend = { ...spontaneous, payment_hash: b64(hash), dest_custom_records: records };
  await s.pay("keysend", alice, keysend, outcome);
  await s.take("keysend: all invoices", all, { count: 2, ...summaries });
  await s.pay("AMP", alice, { ...spontaneous, amp: true }, outcome);
  await s.take("AMP: all invoices", all, { count: 2, close: true, ...summaries });
}

/** The payee settles while the payer is down, restarts, and collects once the payer is back. */
export async function stoppedPayer(s: Story, v: Shared): Promise<void> {
  const held = await payHeld(s, "stalled", alice, bob, { value: 5000, expiry: 20 });
  let all = await s.subscribe(bob, "/v1/invoices/subscribe");
  let single = await subscribeTo(s, held);
  await s.take("held: its stream", single, briefly);
  await s.stop(alice);
  await settle(s, "settle", held);
  await s.take("released: its stream", single, briefly);
  await s.take("released: all invoices", all, briefly);
  await s.take("released: a new stream", await subscribeTo(s, held), { ...briefly, close: true });
  await lookUp(s, "released", held);
  await s.get("released: second lookup", bob, "/v2/invoices/lookup", {
    query: { payment_hash: url64(held.hash) },
  });
  await s.get("released: pending invoices", bob, "/v1/invoices?pending_only=true", {
    view: (reply) => list(reply, "invoices").map((invoice) => at(invoice, "r_hash")),
  });
  await s.get("released: balance", bob, "/v1/balance/channels", balance);
  await tryChanges(s, "released", held);
  const payFromCarol = (title: string, payment_request: string) =>
    s.pay(title, carol, { payment_request }, { held: 1, ...outcome });
  await payFromCarol("released: a second payer", held.request);
  await payFromCarol("a later invoice", (await s.invoice("later", bob, { value: 700 })).request);
  await s.take("a later invoice: all invoices", all, { count: 2, ...summaries });
  await s.pause(10);
  await lookUp(s, "past the expiry", held);

  await s.stop(bob);
  await s.start(bob);
  await lookUp(s, "after a restart", held);
  all = await s.subscribe(bob, "/v1/invoices/subscribe");
  single = await subscribeTo(s, held);
  await s.take("after a restart: its stream", single, briefly);
  await s.start(alice);
  await reconnect(s);
  await s.untilActive(v.ab, [alice, bob]);
  await s.settleHtlcs();
  await s.take("collected: its stream", single, { ...briefly, close: true });
  await s.take("collected: all invoices", all, { ...briefly, close: true });
  await lookUp(s, "collected", held);
  await recordPayment(s, "collected: payer", alice, held);
  await s.get("collected: balance", bob, "/v1/balance/channels", balance);
}
