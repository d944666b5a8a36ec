import { lightning } from "@leaderlab/proto/lnd";
import type { Story } from "../story.ts";
import { alice, b64, bob, type Fields, text, unknownHash, url64 } from "../values.ts";
import {
  invoiceSummaries,
  keysend,
  type Shared,
  send,
  summarizeInvoice,
  viewPage,
} from "./shared.ts";

const { DeleteCanceledInvoice } = lightning.methods;
const page = viewPage("invoices", "add_index settle_index state");

/** Lookups of an invoice that does not exist. */
export async function unknownInvoice(s: Story): Promise<void> {
  await s.get("lookup", alice, `/v1/invoice/${unknownHash}`);
  for (const field of ["payment_hash", "payment_addr", "set_id"])
    await s.get(field, alice, "/v2/invoices/lookup", { query: { [field]: url64(unknownHash) } });
  await s.post("cancel", alice, "/v2/invoices/cancel", { payment_hash: b64(unknownHash) });
  await s.post("settle", alice, "/v2/invoices/settle", { preimage: b64(unknownHash) });
  await s.grpc("delete", alice, DeleteCanceledInvoice, { invoice_hash: unknownHash });
  await s.get("list", alice, "/v1/invoices", page);
}

/** Pays invoices in another order than that of their creation, and asks for replays. */
export async function replays(s: Story, v: Shared): Promise<void> {
  const replay = (title: string, query: string) =>
    s.streamed(title, alice, "GET", `/v1/invoices/subscribe?${query}`, {
      seconds: 1.5,
      ...invoiceSummaries,
    });
  const payAmp = (fields: Fields = {}) =>
    send(s, bob, { payment_request: v.amp.request, amp: true, ...fields });
  const add = async (value: number) => (await s.invoice(`${value}`, alice, { value })).request;

  const live = await s.subscribe(alice, "/v1/invoices/subscribe");
  v.amp = await s.invoice("amp", alice, { value: 2000, is_amp: true });
  const [first, second, third, fourth] = [await add(1), await add(2), await add(3), await add(4)];
  await send(s, bob, { payment_request: first });
  v.setId = s.name("set:first", text(await payAmp(), "payment_hash"));
  await send(s, bob, { payment_request: fourth });
  await send(s, bob, keysend(s, "tip", alice, 5));
  await send(s, bob, { payment_request: third });
  await payAmp({ max_shard_size_msat: 1_000_000 });
  await send(s, bob, { dest: b64(s.key[alice]), amt: 6, amp: true });
  await send(s, bob, { payment_request: second });
  await s.take("live", live, { seconds: 1, close: true, ...invoiceSummaries });

  await replay("index 0", "settle_index=0");
  await replay("by settle_index", "settle_index=1");
  await replay("from the middle", "settle_index=4");
  await replay("by add_index", "add_index=1");
  await replay("by both", "add_index=5&settle_index=5");
  const resumed = await s.subscribe(alice, "/v1/invoices/subscribe?settle_index=2");
  await send(s, bob, { payment_request: await add(7) });
  await s.take("a replay, and then a payment", resumed, {
    seconds: 1,
    close: true,
    ...invoiceSummaries,
  });
  await s.get("a paid invoice", alice, "/v1/invoices?index_offset=1&num_max_invoices=1");
  await s.get("a keysend", alice, `/v1/invoice/${s.secret("tip").hash}`);
}

/** Looks up the AMP invoice by each reference, with each modifier. */
export async function ampLookups(s: Story, { amp, setId }: Shared): Promise<void> {
  const references = { payment_hash: amp.hash, payment_addr: amp.addr, set_id: setId };
  for (const [field, value] of Object.entries(references)) {
    for (const lookup_modifier of ["DEFAULT", "HTLC_SET_ONLY", "HTLC_SET_BLANK"]) {
      await s.get(`${field} ${lookup_modifier}`, alice, "/v2/invoices/lookup", {
        query: { [field]: url64(value), lookup_modifier },
        view: (reply) => (text(reply, "code") ? reply : summarizeInvoice(reply)),
      });
    }
  }
}

/** Invoices that are refused or deleted, and the gaps that they leave. */
export async function gaps(s: Story): Promise<void> {
  const add = (title: string, fields: Fields) =>
    s.post(title, alice, "/v1/invoices", { value: 10, ...fields }, { only: ["add_index"] });
  const { preimage, hash } = s.secret("twice");
  const index = text(await add("first", { r_preimage: b64(preimage) }), "add_index");
  await add("duplicate", { r_preimage: b64(preimage) });
  await add("after the duplicate", {});
  await add("memo with a NUL", { r_preimage: b64(s.secret("nul").preimage), memo: "a\0b" });
  await add("after that memo", {});
  await s.ask(alice, "POST", "/v2/invoices/cancel", { payment_hash: b64(hash) });
  await s.grpc("delete", alice, DeleteCanceledInvoice, { invoice_hash: hash });
  await add("the deleted hash again", { r_preimage: b64(preimage) });
  const path = `/v1/invoices/subscribe?add_index=${index}`;
  await s.streamed("replay after the deleted index", alice, "GET", path, {
    seconds: 1.5,
    ...invoiceSummaries,
  });
  for (const reversed of [false, true]) {
    const query = { index_offset: index, num_max_invoices: 2, reversed };
    await s.get(`page at the gap, reversed ${reversed}`, alice, "/v1/invoices", { query, ...page });
  }
}

export async function invoicePages(s: Story): Promise<void> {
  await s.pause(1.1);
  const newest = await s.invoice("newest", alice, { value: 11 });
  const date = Number(
    text(await s.ask(alice, "GET", `/v1/invoice/${newest.hash}`), "creation_date"),
  );
  const queries: Record<string, Fields> = {
    all: {},
    "in the middle": { index_offset: 2, num_max_invoices: 3 },
    newest: { reversed: true, num_max_invoices: 3 },
    "before the first": { reversed: true, index_offset: 1 },
    "before a high offset": { reversed: true, index_offset: 500, num_max_invoices: 2 },
    "after a high offset": { index_offset: 500 },
    "after offset 2^63": { index_offset: 2n ** 63n, num_max_invoices: 2 },
    "before offset 2^64 - 1": { reversed: true, index_offset: 2n ** 64n - 1n, num_max_invoices: 2 },
    pending: { pending_only: true },
    "pending, reversed": { pending_only: true, reversed: true, num_max_invoices: 2 },
    "from its second": { creation_date_start: date },
    "until its second": { creation_date_end: date, reversed: true, num_max_invoices: 1 },
    "until the second before": { creation_date_end: date - 1, reversed: true, num_max_invoices: 1 },
  };
  for (const [title, query] of Object.entries(queries))
    await s.get(title, alice, "/v1/invoices", { query, ...page });
}
