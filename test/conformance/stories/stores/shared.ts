import { pick, viewResults } from "../bug-reports/shared.ts";
import { type Line, openLine } from "../chain/line-network.ts";
import type { InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, type Fields, keysendRecord, list, type NodeName } from "../values.ts";

/** What earlier chapters leave for later ones. */
export interface Shared extends Line {
  /** alice's AMP invoice, and the set ID of its first payment. */
  amp: InvoiceRef;
  setId: string;
}

/** Reduces an invoice to its indexes and amounts, and those of its AMP payments. */
export function summarizeInvoice(invoice: unknown): unknown {
  const sets = Object.values(at(invoice, "amp_invoice_state", {}) as Fields);
  return {
    ...Object.fromEntries(
      ["add_index", "settle_index", "state", "amt_paid_sat"].map((key) => [key, at(invoice, key)]),
    ),
    has_settle_date: at(invoice, "settle_date") !== "0",
    htlc_count: list(invoice, "htlcs").length,
    sets: sets.map((set) => pick(set, "settle_index state amt_paid_msat").join(" ")).sort(),
  };
}

export const invoiceSummaries = viewResults(summarizeInvoice);

/** Returns a view of a page that keeps its offsets and these fields of each entry, or its error. */
export function viewPage(field: "invoices" | "payments", paths: string) {
  const view = (page: unknown) =>
    at(page, "code")
      ? page
      : {
          entries: list(page, field).map((entry) => pick(entry, paths).join(" ")),
          offsets: pick(page, "first_index_offset last_index_offset"),
          total: at(page, "total_num_payments"),
        };
  return { view };
}

/** Sends a payment without recording it, and resolves with its final state. */
export async function send(s: Story, payer: NodeName, fields: Fields): Promise<unknown> {
  const body = { timeout_seconds: 15, no_inflight_updates: true, ...fields };
  const payment = s.open(payer, "POST", "/v2/router/send", body);
  await s.poll(() => payment.ended, 30, 20);
  await s.settleHtlcs();
  return at(payment.lines, "-1.result", {});
}

/** Returns the fields of a keysend to `payee`, whose preimage has this name. */
export function keysend(s: Story, name: string, payee: NodeName, amt: number): Fields {
  const { preimage, hash } = s.secret(name);
  const dest_custom_records = { [keysendRecord]: b64(preimage) };
  return { dest: b64(s.key[payee]), amt, payment_hash: b64(hash), dest_custom_records };
}

/** Restarts alice, and waits until her channel is active again. */
export async function restart(s: Story, v: Shared): Promise<void> {
  await s.stop(alice);
  await s.start(alice);
  await s.untilActive(v.ab, [alice, bob]);
  await s.pause(1);
}

/** Opens the channels, and gives bob funds with which he can pay alice. */
export async function openChannels(s: Story, v: Shared): Promise<void> {
  await openLine(s, v);
  await send(s, alice, keysend(s, "funds", bob, 200_000));
  await s.ask(alice, "DELETE", "/v1/payments?all_payments=true");
}
