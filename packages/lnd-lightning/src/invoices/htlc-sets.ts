/** How HTLCs change an invoice, as pure functions. Mirrors: lnd invoices/update.go. */
import type { InvoiceRefusal } from "@leaderlab/ledger";
import { childPreimage, combineShares, hashOfHex } from "../htlc/amp.ts";
import { keysendType } from "../htlc/custom-records.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import { type InvoiceHtlc, type InvoiceRecord, isAmp } from "./invoice-record.ts";

/** A node refuses an HTLC that expires in fewer blocks. */
export const rejectDelta = 19;
/** An invoice is one record, which must fit into one request to etcd. */
const maxHtlcs = 2000;

/** What an HTLC does to an invoice. A refused one may still cancel the others of its set. */
export interface HtlcEffect {
  readonly changed?: InvoiceRecord | undefined;
  readonly refusal?: InvoiceRefusal;
}

/** The HTLC of a payment that the invoice has already taken. */
export function findHtlc(
  invoice: InvoiceRecord,
  { htlc }: IncomingPayment,
): InvoiceHtlc | undefined {
  return invoice.htlcs.find(
    (one) => one.chanId === htlc.chanId && one.htlcIndex === htlc.htlcIndex,
  );
}

/** The unresolved HTLCs of one AMP payment; without an id, those of an ordinary invoice. */
export function pendingSet(invoice: InvoiceRecord, setId?: string): readonly InvoiceHtlc[] {
  return invoice.htlcs.filter(({ state, amp }) => state === "ACCEPTED" && amp?.setId === setId);
}

/** The sum of those that are not canceled. */
export function paidMsat(htlcs: readonly InvoiceHtlc[]): bigint {
  const counted = htlcs.filter(({ state }) => state !== "CANCELED");
  return counted.reduce((sum, { amountMsat }) => sum + BigInt(amountMsat), 0n);
}

/** Whether a payment carries the preimage of its own hash. */
export function isValidKeysend({ records, hash }: IncomingPayment): boolean {
  const preimage = records?.[keysendType];
  return preimage?.length === 64 && hashOfHex(preimage) === hash;
}

/** Adds a new HTLC. The one that completes its set settles the invoice, or makes a hold invoice ACCEPTED. */
export function addHtlc(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
  nowMs: number,
): HtlcEffect {
  const refusal = refusalOf(invoice, payment);
  if (refusal !== undefined) return { refusal };
  const { amp, hash } = payment;
  const htlc: InvoiceHtlc = {
    ...payment.htlc,
    amountMsat: String(payment.amountMsat),
    totalMsat: String(totalOf(payment)),
    acceptUnix: Math.floor(nowMs / 1000),
    resolveUnix: 0,
    state: "ACCEPTED",
    records: { ...payment.records, ...payment.wireRecords },
    ...(amp && { amp: { ...amp, hash, preimage: "" } }),
  };
  const added = withHtlcs(invoice, [...invoice.htlcs, htlc]);
  const set = pendingSet(added, amp?.setId);
  if (paidMsat(set) < totalOf(payment)) return { changed: added };
  if (amp !== undefined) {
    const changed = settleAmpSet(added, amp.setId, nowMs);
    return changed ? { changed } : refuseSet(invoice, payment, "AMP_RECONSTRUCTION", nowMs);
  }
  if (invoice.isHold && invoice.state !== "SETTLED") {
    return { changed: withHtlcs({ ...added, state: "ACCEPTED" }, added.htlcs) };
  }
  return { changed: settleInvoice(added, invoice.preimage, nowMs) };
}

/** Refuses a new HTLC together with the earlier ones of its set. */
export function refuseSet(
  invoice: InvoiceRecord,
  { amp }: IncomingPayment,
  refusal: InvoiceRefusal,
  nowMs: number,
): HtlcEffect {
  if (invoice.state !== "OPEN") return { refusal: "INVOICE_NOT_OPEN" };
  return {
    refusal,
    changed: cancelHtlcs(invoice, pendingSet(invoice, amp?.setId), refusal, nowMs),
  };
}

/** Settles an invoice with its pending HTLCs. */
export function settleInvoice(
  invoice: InvoiceRecord,
  preimage: string,
  nowMs: number,
): InvoiceRecord {
  const settledUnix = invoice.settledUnix || Math.floor(nowMs / 1000);
  const htlcs = invoice.htlcs.map((htlc) => resolve(htlc, { state: "SETTLED" }, nowMs));
  return withHtlcs({ ...invoice, preimage, state: "SETTLED", settledUnix }, htlcs);
}

/** Cancels an invoice with its pending HTLCs. */
export function cancelInvoice(invoice: InvoiceRecord, nowMs: number): InvoiceRecord {
  return { ...cancelHtlcs(invoice, invoice.htlcs, "INVOICE_CANCELED", nowMs), state: "CANCELED" };
}

/** Cancels some HTLCs, as far as they are pending. */
export function cancelHtlcs(
  invoice: InvoiceRecord,
  canceled: readonly InvoiceHtlc[],
  refusal: InvoiceRefusal,
  nowMs: number,
): InvoiceRecord {
  const htlcs = invoice.htlcs.map((htlc) =>
    canceled.includes(htlc) ? resolve(htlc, { state: "CANCELED", refusal }, nowMs) : htlc,
  );
  // lnd keeps showing what a canceled hold invoice had accepted.
  return isAmp(invoice) ? withHtlcs(invoice, htlcs) : { ...invoice, htlcs };
}

/** The invoice stays open for more payments. Undefined when the shares do not give the preimages. */
function settleAmpSet(
  invoice: InvoiceRecord,
  setId: string,
  nowMs: number,
): InvoiceRecord | undefined {
  const parts = pendingSet(invoice, setId).flatMap(({ amp }) => amp ?? []);
  const root = combineShares(parts.map(({ share }) => share));
  if (parts.some((part) => hashOfHex(childPreimage(root, part)) !== part.hash)) return undefined;
  const htlcs = invoice.htlcs.map((htlc) => {
    if (htlc.amp?.setId !== setId) return htlc;
    const amp = { ...htlc.amp, preimage: childPreimage(root, htlc.amp) };
    return resolve(htlc, { state: "SETTLED", amp }, nowMs);
  });
  return { ...invoice, htlcs };
}

function resolve(htlc: InvoiceHtlc, result: Partial<InvoiceHtlc>, nowMs: number): InvoiceHtlc {
  if (htlc.state !== "ACCEPTED") return htlc;
  return { ...htlc, ...result, resolveUnix: Math.floor(nowMs / 1000) };
}

/** An incomplete set counts as paid only for AMP. */
function withHtlcs(invoice: InvoiceRecord, htlcs: readonly InvoiceHtlc[]): InvoiceRecord {
  const counts = invoice.state !== "OPEN" || isAmp(invoice);
  return { ...invoice, htlcs, amountPaidMsat: String(counts ? paidMsat(htlcs) : 0n) };
}

/** 0 without an MPP record. */
function totalOf({ paymentAddr, totalMsat, amountMsat }: IncomingPayment): bigint {
  return paymentAddr === "" ? 0n : BigInt(totalMsat ?? amountMsat);
}

function refusalOf(invoice: InvoiceRecord, payment: IncomingPayment): InvoiceRefusal | undefined {
  const { amp, paymentAddr, htlc } = payment;
  if (amp !== undefined && (paymentAddr === "" || /^0+$/.test(amp.setId))) return "AMP_ERROR";
  if (isAmp(invoice) !== (amp !== undefined)) return "HTLC_INVOICE_TYPE_MISMATCH";
  if (invoice.htlcs.length >= maxHtlcs) return "INVOICE_NOT_OPEN";
  const refusal =
    paymentAddr === "" ? refusalOfSingle(invoice, payment) : refusalOfPart(invoice, payment);
  const leastExpiry = htlc.acceptHeight + Math.max(rejectDelta, invoice.finalCltvDelta);
  return refusal ?? (htlc.expiryHeight < leastExpiry ? "INVOICE_EXPIRY_TOO_SOON" : undefined);
}

/** Any overpayment is accepted. */
function refusalOfPart(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
): InvoiceRefusal | undefined {
  const [total, setId] = [totalOf(payment), payment.amp?.setId];
  const isSetSettled = setId !== undefined && invoice.settledSets?.[setId] !== undefined;
  if (invoice.state !== "OPEN" || isSetSettled) return "INVOICE_NOT_OPEN";
  if (invoice.paymentAddr !== payment.paymentAddr) return "ADDRESS_MISMATCH";
  if (total === 0n || total < BigInt(invoice.valueMsat)) return "SET_TOTAL_TOO_LOW";
  const differs = pendingSet(invoice, setId).some((one) => one.totalMsat !== String(total));
  return differs ? "SET_TOTAL_MISMATCH" : undefined;
}

/** Without an MPP record only keysend passes; lnd takes it even when its invoice is already settled. */
function refusalOfSingle(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
): InvoiceRefusal | undefined {
  if (invoice.state === "CANCELED") return "INVOICE_CANCELED";
  if (payment.amountMsat < BigInt(invoice.valueMsat)) return "INVOICE_UNDERPAID";
  if (invoice.paymentAddr !== "" && !isValidKeysend(payment)) return "ADDRESS_MISMATCH";
  return pendingSet(invoice).some((one) => one.totalMsat !== "0") ? "MPP_IN_PROGRESS" : undefined;
}
