import { keysend } from "../../stores/shared.ts";
import {
  at,
  b64,
  type Fields,
  list,
  type NodeName,
  nodeNames,
  text,
  text64,
  url64,
} from "../../values.ts";
import type { Sequence, SequenceInvoice, SequencePayment } from "../sequence.ts";
import { lastMessage } from "../views.ts";
import { listHeld, mine, untilQuiet } from "../waits.ts";
import { addInvoice, cancel, choosePage, lookUp, settle } from "./invoices.ts";

/** No payment times out, because a real run takes much longer than a simulated one. */
export const generousLimits = { timeout_seconds: 3600, fee_limit_sat: 5000 };

/** Chooses a payment's limits. Unless races are allowed, its parts must take one direct channel. */
function chooseLimits(q: Sequence, payer: NodeName, payee: NodeName): Fields {
  const { dice, story } = q;
  const { timeout_seconds, fee_limit_sat } = generousLimits;
  const pinned = dice.chance(0.35) ? q.channel(payer) : undefined;
  const maySplit = q.allowsRaces || (payer !== payee && pinned?.ends.includes(payee));
  return {
    timeout_seconds,
    ...dice.weighted<Fields>([
      [7, { fee_limit_sat }],
      [1, {}],
      [1, { fee_limit_sat: dice.pick([1, 2, 10]) }],
      [1, { fee_limit_msat: dice.pick([999, 1000, 1001, 1020]) }],
    ]),
    ...(pinned && { outgoing_chan_ids: [pinned.id] }),
    ...(maySplit ? dice.some(0.3, { max_parts: [1, 2, 4] }) : { max_parts: 1 }),
    ...dice.some(0.3, { no_inflight_updates: [true] }),
    ...dice.some(0.06, {
      cltv_limit: [40, 83, 100, 163, 1000],
      last_hop_pubkey: [b64(story.key[q.node()])],
      time_pref: [-1, 0.5, 1],
      dest_custom_records: [{ 70001: text64("account 12") }],
    }),
  };
}

/** Starts a payment, and records its state once it has ended or is held. */
export async function send(q: Sequence, payer: NodeName, body: Fields, invoice?: SequenceInvoice) {
  const { story } = q;
  const stream = story.open(payer, "POST", "/v2/router/send", body);
  const payment: SequencePayment = { stream, invoice, hash: invoice?.hash ?? "" };
  q.payments.push(payment);
  await story.poll(() => stream.ended || stream.lines.length > 0, 1, 20);
  await untilQuiet(q);
  const last = at(await q.take("SendPaymentV2", stream, lastMessage), "-1.result");
  payment.hash = story.name(`payment:${q.newName()}`, text(last, "payment_hash")) || payment.hash;
  // The parts of an incomplete set would time out after two minutes.
  if (!stream.ended && invoice && (await isIncomplete(q, invoice))) {
    await cancel(q, invoice);
    await q.take("SendPaymentV2", stream, lastMessage);
  }
  return payment;
}

async function isIncomplete({ story }: Sequence, { payee, hash }: SequenceInvoice) {
  return at(await story.ask(payee, "GET", `/v1/invoice/${hash}`), "state") === "OPEN";
}

export async function pay(
  q: Sequence,
  invoice = q.dice.recent(q.invoices),
  payer = invoice && q.other(invoice.payee),
  fields: Fields = {},
) {
  if (invoice === undefined || payer === undefined) return;
  const { dice } = q;
  const { request, msat, kind } = invoice;
  const limits = chooseLimits(q, payer, invoice.payee);
  const isSharded = msat > 2000 && limits["max_parts"] !== 1 && dice.chance(0.5);
  const body = {
    payment_request: request,
    ...limits,
    ...(dice.chance(msat > 0 ? 0.03 : 0.85) && { amt: q.amount() }),
    ...(kind === "amp" && dice.chance(0.9) && { amp: true }),
    ...(isSharded && { max_shard_size_msat: Math.floor(msat / dice.pick([2, 3])) + 1000 }),
    ...fields,
  };
  await send(q, payer, body, invoice);
}

export async function payNew(q: Sequence) {
  const invoice = await addInvoice(q);
  if (invoice === undefined) return;
  await pay(q, invoice);
  if (q.dice.chance(0.25)) await pay(q, invoice);
}

/** Pays about as much as one of the payer's channels, or all of them, can carry. */
export async function payNearBalance(q: Sequence) {
  const { dice, story } = q;
  const payer = q.node();
  const spendable = list(await story.ask(payer, "GET", "/v1/channels"), "channels")
    .map((item) => Number(at(item, "local_balance")) - Number(at(item, "local_chan_reserve_sat")))
    .sort((a, b) => a - b);
  const total = spendable.reduce((sum, sat) => sum + sat, 0);
  const margin = dice.pick([-4000, -1, 0, 1, 86, 500, 1000, 2000, 20_000]);
  const msat = (dice.pick([...spendable, total]) - margin) * 1000;
  const invoice = msat > 0 && (await addInvoice(q, { payee: q.other(payer), msat }));
  if (invoice) await pay(q, invoice, payer);
}

export async function rebalance(q: Sequence) {
  const node = q.node();
  const invoice = await addInvoice(q, { payee: node, msat: q.amount() * 1000 });
  if (invoice === undefined) return;
  await pay(q, invoice, node, {
    allow_self_payment: q.dice.chance(0.9),
    outgoing_chan_ids: [q.channel(node).id],
    last_hop_pubkey: b64(q.story.key[q.other(node)]),
  });
}

export async function paySpontaneously(q: Sequence) {
  const { dice, story } = q;
  const payer = q.node();
  const payee = q.other(payer);
  const { dest_custom_records, payment_hash, ...target } = keysend(
    story,
    q.newName(),
    payee,
    q.amount(),
  );
  const notes = [1, 40, 170].map((count) => text64("a note. ".repeat(count)));
  const records = { ...(dest_custom_records as Fields), ...dice.some(0.3, { 34349334: notes }) };
  await send(q, payer, {
    ...chooseLimits(q, payer, payee),
    ...target,
    ...dice.weighted<Fields>([
      [6, { payment_hash, dest_custom_records: records }],
      [1, { payment_hash }],
      [2, { amp: true, max_parts: 1 }],
    ]),
    ...dice.some(0.2, { final_cltv_delta: [18, 40, 144] }),
  });
}

export async function payByRoute(q: Sequence) {
  const { dice, story } = q;
  const [payer, msat] = [q.node(), q.amount() * 1000];
  const payee = q.other(payer);
  const invoice = await addInvoice(q, { payee, msat, kind: "plain" });
  if (invoice === undefined) return;
  const via = nodeNames.filter((node) => node !== payer && node !== payee && dice.chance(0.5));
  const built = await q.post("BuildRoute", payer, "/v2/router/route", {
    amt_msat: dice.pick([msat, msat, msat, msat - 1, msat * 2, 0]),
    hop_pubkeys: [...via, payee].map((node) => b64(story.key[node])),
    final_cltv_delta: dice.pick([83, 83, 150, 40]),
    ...dice.some(0.85, { payment_addr: [b64(invoice.addr)] }),
  });
  if (built === undefined) return;
  const body = { payment_hash: b64(invoice.hash), route: at(built, "route") };
  await q.post("SendToRouteV2", payer, "/v2/router/route/send", body);
  await untilQuiet(q);
}

export async function payHoldInvoice(q: Sequence) {
  const invoice = await addInvoice(q, { kind: "hold" });
  if (invoice === undefined) return;
  await pay(q, invoice);
  for (let count = q.dice.between(0, 4); count > 0; count--)
    await q.dice.pick([lookUp, settle, settle, cancel, pay])(q, invoice);
}

/** Pays a new hold invoice either from `lastHop` or through it. */
export async function startHeld(
  q: Sequence,
  payee: NodeName,
  terms: Fields = {},
  lastHop = q.other(payee),
) {
  const msat = q.dice.pick([200_000, 9_000_000, 30_000_000]);
  const invoice = await addInvoice(q, { payee, msat, kind: "hold", terms });
  if (invoice === undefined) return undefined;
  const limits = { ...generousLimits, max_parts: 1, last_hop_pubkey: b64(q.story.key[lastHop]) };
  await send(q, q.other(payee), { payment_request: invoice.request, ...limits }, invoice);
  return invoice;
}

/** Cancels or settles every payment that is held. */
export async function releaseHeld(q: Sequence) {
  for (const invoice of q.invoices.filter(({ kind }) => kind === "hold")) {
    if ((await listHeld(q, invoice)).length > 0) await q.dice.pick([cancel, settle])(q, invoice);
  }
}

/** Mines until the payee gives up a payment that it holds. */
export async function outwait(q: Sequence) {
  const invoice = await startHeld(q, q.node(), { cltv_expiry: 24 });
  for (const blocks of [q.dice.pick([6, 7, 8]), 1, 1]) {
    await mine(q, blocks);
    await lookUp(q, invoice);
  }
}

export async function expire(q: Sequence) {
  const invoice = await addInvoice(q, { terms: { expiry: 1 } });
  await q.story.pause(2.5);
  await q.dice.pick([lookUp, pay, cancel])(q, invoice);
}

export async function track(q: Sequence, payment = q.dice.recent(q.payments)) {
  if (payment === undefined) return;
  const stream = q.story.open(
    payment.stream.node,
    "GET",
    `/v2/router/track/${url64(payment.hash)}`,
  );
  await q.story.poll(() => stream.ended || stream.lines.length > 0, 10, 20);
  await q.take("TrackPaymentV2", stream, lastMessage);
  stream.close();
}

export function listPayments(q: Sequence) {
  return q.get("ListPayments", q.node(), "/v1/payments", {
    ...choosePage(q),
    max_payments: q.dice.pick([1, 2, 3]),
    ...q.dice.some(0.5, { include_incomplete: [true], count_total_payments: [true] }),
  });
}

export function deletePayments(q: Sequence) {
  const { dice } = q;
  const payment = dice.recent(q.payments);
  const scope = dice.some(0.35, { failed_htlcs_only: [true] });
  if (payment !== undefined && dice.chance(0.75)) {
    const query = { payment_hash: url64(payment.hash), ...scope };
    return q.delete("DeletePayment", payment.stream.node, "/v1/payment", query);
  }
  return q.delete("DeleteAllPayments", q.node(), "/v1/payments", {
    ...scope,
    ...dice.some(0.45, { failed_payments_only: [true], all_payments: [true] }),
  });
}
