import { lightning } from "@leaderlab/proto/lnd";
import { pick, viewResults } from "../bug-reports/shared.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, type Fields, text, unknownHash, url64 } from "../values.ts";
import { keysend, restart, type Shared, send, viewPage } from "./shared.ts";

const page = viewPage("payments", "payment_index status value_sat");
const indexed = viewResults((payment) => pick(payment, "payment_index status failure_reason"));

const deletePayment = (s: Story, title: string, hash: string, fields: Fields = {}) =>
  s.grpc(title, alice, lightning.methods.DeletePayment, {
    payment_hash: Buffer.from(hash, "hex"),
    ...fields,
  });

/** Calls about a payment that does not exist. */
export async function unknownPayment(s: Story): Promise<void> {
  await s.streamed("track", alice, "GET", `/v2/router/track/${url64(unknownHash)}`);
  await deletePayment(s, "delete", unknownHash);
  await deletePayment(s, "delete its attempts", unknownHash, { failed_htlcs_only: true });
  await s.get("list", alice, "/v1/payments?count_total_payments=true", page);
}

/** Payments that are repeated in each state, and the indexes that they take. */
export async function repeats(s: Story): Promise<void> {
  const paid = await s.invoice("paid", bob, { value: 100 });
  const held = await s.hold("held", bob, { value: 200 });
  const request = `/v1/graph/routes/${s.key[bob]}/100`;
  const route = at(await s.ask(alice, "GET", request), "routes.0");
  const repeat = async (title: string, invoice: typeof paid) => {
    await s.pay(title, alice, { payment_request: invoice.request }, indexed);
    const body = { payment_hash: b64(invoice.hash), route };
    await s.post(`${title}, on a route`, alice, "/v2/router/route/send", body);
  };
  await s.pay("first", alice, { payment_request: paid.request }, indexed);
  await repeat("paid", paid);
  s.open(alice, "POST", "/v2/router/send", { payment_request: held.request, timeout_seconds: 60 });
  await s.until(bob, `/v1/invoice/${held.hash}`, (reply) => at(reply, "state") === "ACCEPTED");
  await repeat("in flight", held);
  await deletePayment(s, "delete in flight", held.hash);
  const unknown = { dest: b64(s.key[bob]), amt: 300, payment_hash: b64(s.secret("retry").hash) };
  await s.pay("failure", alice, unknown, { held: 2, ...indexed });
  await s.pay("keysend", alice, keysend(s, "gift", bob, 400), { held: 2, ...indexed });
  await s.pay("retry", alice, unknown, { held: 2, ...indexed });

  const scan = await s.get("scan", alice, "/v1/payments", page);
  await s.get("scan with include_incomplete", alice, "/v1/payments?include_incomplete=true", page);
  await s.ask(bob, "POST", "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await s.settleHtlcs();
  // Without include_incomplete, the offset has moved past the payment that has now succeeded.
  const query = { index_offset: text(scan, "last_index_offset") };
  await s.get("resumed scan", alice, "/v1/payments", { query, ...page });
}

export async function paymentPages(s: Story): Promise<void> {
  await s.pause(1.1);
  const date = Number(text(await send(s, alice, keysend(s, "newest", bob, 500)), "creation_date"));
  const queries: Record<string, Fields> = {
    all: { include_incomplete: true, count_total_payments: true },
    "count of a page": { max_payments: 1, count_total_payments: true },
    "in the middle": { index_offset: 1, max_payments: 2 },
    newest: { reversed: true, max_payments: 2 },
    "before the first": { reversed: true, index_offset: 1 },
    "before a high offset": { reversed: true, index_offset: 500, max_payments: 2 },
    "after a high offset": { index_offset: 500, count_total_payments: true },
    "after offset 2^31 - 1": { index_offset: 2 ** 31 - 1 },
    "after offset 2^31": { index_offset: 2 ** 31 },
    "before offset 2^31": { reversed: true, index_offset: 2 ** 31, max_payments: 2 },
    "after offset 2^63": { index_offset: 2n ** 63n, max_payments: 2 },
    "before offset 2^64 - 1": { reversed: true, index_offset: 2n ** 64n - 1n, max_payments: 2 },
    "from its second": { creation_date_start: date },
    "until its second": { creation_date_end: date, reversed: true, max_payments: 1 },
    "until the next second": { creation_date_end: date + 1, reversed: true, max_payments: 1 },
  };
  for (const [title, query] of Object.entries(queries))
    await s.get(title, alice, "/v1/payments", { query, ...page });
  await s.get("whole payments", alice, "/v1/payments?include_incomplete=true");
}

/** Lists a payment that has paid a fee, with and without its hops. */
export async function hops(s: Story): Promise<void> {
  const invoice = await s.invoice("far", carol, { value: 600 });
  await send(s, alice, { payment_request: invoice.request, fee_limit_sat: 10 });
  for (const omit_hops of [false, true]) {
    const query = { omit_hops, reversed: true, max_payments: 1 };
    await s.get(`omit_hops ${omit_hops}`, alice, "/v1/payments", { query });
  }
}

/** The indexes after deletions and a restart. */
export async function laterIndexes(s: Story, v: Shared): Promise<void> {
  await deletePayment(s, "delete", s.secret("newest").hash);
  await s.delete("delete the failed", alice, "/v1/payments?failed_payments_only=true");
  await s.pay("after the deletions", alice, keysend(s, "newest", bob, 700), indexed);
  await restart(s, v);
  await s.pay("after a restart", alice, keysend(s, "restarted", bob, 800), indexed);
  await s.get("list", alice, "/v1/payments?count_total_payments=true", page);
  await send(s, bob, keysend(s, "restarted tip", alice, 9));
  await s.get("invoice after a restart", alice, `/v1/invoice/${s.secret("restarted tip").hash}`, {
    only: ["add_index", "settle_index"],
  });
}

/** Sends a part that is larger than its payment. */
export async function invalidPart(s: Story): Promise<void> {
  const route = at(await s.ask(alice, "GET", `/v1/graph/routes/${s.key[bob]}/100`), "routes.0");
  const mpp_record = { payment_addr: b64(unknownHash), total_amt_msat: 50_000 };
  const hop = { ...(at(route, "hops.0") as Fields), mpp_record };
  await s.post("too large", alice, "/v2/router/route/send", {
    payment_hash: b64(s.secret("part").hash),
    route: { ...(route as Fields), hops: [hop] },
  });
}
