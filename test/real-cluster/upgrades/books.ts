import type { RealLnd } from "../real-lnd.ts";
import type { Json } from "../request-json.ts";

/** What a node has recorded, and what its peer has signed. Read it while no HTLC is pending. */
export interface Books {
  readonly payments: readonly Json[];
  readonly invoices: readonly Json[];
  /** LDK's side of its channel, in satoshis. It is undefined once that channel has closed. */
  readonly peerBalance: number | undefined;
}

export async function readBooks(node: RealLnd, peerKey: string): Promise<Books> {
  const channels: Json[] = await node.read("/v1/channels", "channels");
  const channel = channels.find(({ remote_pubkey }) => remote_pubkey === peerKey);
  return {
    payments: await node.listPayments(0),
    invoices: await node.listInvoices(),
    peerBalance: channel && Number(channel.remote_balance),
  };
}

const listSent = ({ payments }: Books) => payments.filter(({ status }) => status === "SUCCEEDED");
const listReceived = ({ invoices }: Books) => invoices.filter(({ state }) => state === "SETTLED");
const sum = (entries: readonly Json[], field: string): number =>
  entries.reduce((total, entry) => total + Number(entry[field]), 0);

/** Counts the entries of `expected` for which `found` has none with the same `fields`. */
function countMissing(expected: readonly Json[], found: readonly Json[], ...fields: string[]) {
  const identify = (entry: Json) => fields.map((field) => entry[field]).join();
  const known = new Set(found.map(identify));
  return expected.filter((entry) => !known.has(identify(entry))).length;
}

/** Counts what a failover or an upgrade has lost. A payment in either direction that nobody recorded shows in the balance. */
export function compareBooks(before: Books, after: Books) {
  const readNetSent = (books: Books) =>
    sum(listSent(books), "value_sat") - sum(listReceived(books), "amt_paid_sat");
  const moved = (after.peerBalance ?? Number.NaN) - (before.peerBalance ?? Number.NaN);
  const paymentFields = ["payment_hash", "status", "value_msat", "payment_preimage"];
  const invoiceFields = ["r_hash", "amt_paid_msat", "add_index", "settle_index"];
  return {
    "earlier payments": before.payments.length,
    "of those, lost or changed": countMissing(before.payments, after.payments, ...paymentFields),
    "earlier paid invoices": listReceived(before).length,
    "of those invoices, lost or changed": countMissing(
      listReceived(before),
      listReceived(after),
      ...invoiceFields,
    ),
    "sat that moved without a record": moved - (readNetSent(after) - readNetSent(before)),
  };
}

/** Pays once more, and returns whether a scan that resumes from `storedIndex` finds that payment. */
export async function findsNextPayment(
  node: RealLnd,
  storedIndex: number,
  pay: () => Promise<void>,
): Promise<boolean> {
  const { length } = await node.listPayments(storedIndex);
  await pay();
  return (await node.listPayments(storedIndex)).length > length;
}
