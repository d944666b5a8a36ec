import {
  b64,
  type Fields,
  foreignAddress,
  mainnetAddress,
  type NodeName,
  unknownHash,
  url64,
} from "../../values.ts";
import type { Sequence, SequenceInvoice } from "../sequence.ts";
import { untilQuiet } from "../waits.ts";

/** Unix times long before and long after any run. */
export const moments = [1, 4_000_000_000];

function chooseTerms(q: Sequence): Fields {
  const { dice, story } = q;
  const hop = {
    node_id: story.key[q.node()],
    chan_id: dice.pick([q.channel(q.node()).id, "770000000000001"]),
    fee_base_msat: dice.pick([0, 1000, 4000]),
    fee_proportional_millionths: dice.pick([0, 1, 700]),
    cltv_expiry_delta: dice.pick([40, 80, 144]),
  };
  return {
    ...dice.some(0.3, {
      memo: ["tea", "Tisch № 4 ☕", "long ".repeat(90)],
      expiry: [3600, 604_800],
      private: [true],
    }),
    ...dice.some(0.1, {
      cltv_expiry: [9, 18, 40, 144, 500],
      description_hash: [b64(unknownHash)],
      fallback_addr: [foreignAddress, mainnetAddress],
      route_hints: [[{ hop_hints: [hop] }]],
    }),
  };
}

interface InvoiceOrder {
  readonly payee?: NodeName;
  readonly msat?: number;
  readonly kind?: SequenceInvoice["kind"];
  /** The request's other fields. Default: random ones. */
  readonly terms?: Fields;
}

/** Adds an invoice, with random values for whatever `order` leaves open. */
export async function addInvoice(q: Sequence, order: InvoiceOrder = {}) {
  const { dice, story } = q;
  const {
    payee = q.node(),
    msat = dice.chance(0.15) ? 0 : q.amount() * 1000 + dice.pick([0, 0, 0, 1, 999]),
    kind = dice.chance(0.12) ? "amp" : "plain",
    terms = chooseTerms(q),
  } = order;
  const name = q.newName();
  const body = { ...terms, ...(msat % 1000 ? { value_msat: msat } : { value: msat / 1000 }) };
  // A preimage is sometimes reused, which makes a duplicate.
  const preimage = () => b64(story.secret(dice.pick([name, "reused"])).preimage);
  const own = kind === "amp" ? { is_amp: true } : dice.chance(0.2) && { r_preimage: preimage() };
  const added = await (kind === "hold"
    ? story.hold(name, payee, body, q.title("AddHoldInvoice"))
    : story.invoice(name, payee, { ...body, ...own }, q.title("AddInvoice")));
  if (added.request === "") return undefined;
  const invoice: SequenceInvoice = { ...added, payee, msat, kind };
  q.invoices.push(invoice);
  return invoice;
}

export async function cancel(q: Sequence, invoice = q.dice.recent(q.invoices)) {
  if (invoice === undefined) return;
  const body = { payment_hash: b64(invoice.hash) };
  if (await q.post("CancelInvoice", invoice.payee, "/v2/invoices/cancel", body))
    await untilQuiet(q);
}

export async function settle(
  q: Sequence,
  invoice = q.dice.recent(q.invoices.filter(({ kind }) => kind === "hold" || q.dice.chance(0.2))),
) {
  if (invoice === undefined) return;
  const body = { preimage: b64(invoice.preimage) };
  if (await q.post("SettleInvoice", invoice.payee, "/v2/invoices/settle", body))
    await untilQuiet(q);
}

export async function lookUp(q: Sequence, invoice = q.dice.recent(q.invoices)) {
  if (invoice === undefined) return;
  const { dice } = q;
  const node = dice.chance(0.1) ? q.node() : invoice.payee;
  if (dice.chance(0.5)) return q.get("LookupInvoice", node, `/v1/invoice/${invoice.hash}`);
  return q.get("LookupInvoiceV2", node, "/v2/invoices/lookup", {
    ...dice.pick([{ payment_hash: url64(invoice.hash) }, { payment_addr: url64(invoice.addr) }]),
    ...dice.some(0.3, { lookup_modifier: ["HTLC_SET_BLANK", "HTLC_SET_ONLY"] }),
  });
}

export async function decode(q: Sequence) {
  const invoice = q.dice.recent(q.invoices);
  if (invoice) await q.get("DecodePayReq", q.node(), `/v1/payreq/${invoice.request}`);
}

/** Chooses the fields that ListInvoices and ListPayments share. */
export function choosePage({ dice }: Sequence): Fields {
  return {
    ...dice.some(0.5, { index_offset: [0, 1, 2, 4, 7, 100], reversed: [true] }),
    ...dice.some(0.12, { creation_date_start: moments, creation_date_end: moments }),
  };
}

export function listInvoices(q: Sequence) {
  return q.get("ListInvoices", q.node(), "/v1/invoices", {
    ...choosePage(q),
    num_max_invoices: q.dice.pick([1, 2, 3]),
    ...q.dice.some(0.3, { pending_only: [true] }),
  });
}

export async function deleteInvoice(q: Sequence) {
  const invoice = q.dice.recent(q.invoices);
  if (invoice === undefined) return;
  if (q.dice.chance(0.6)) await cancel(q, invoice);
  const query = { invoice_hash: invoice.hash };
  await q.delete("DeleteCanceledInvoice", invoice.payee, "/v1/invoices", query);
}
