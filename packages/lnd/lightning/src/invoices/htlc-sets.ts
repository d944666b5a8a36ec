/** Pure functions that apply HTLCs to an invoice. Mirrors: lnd invoices/update.go. */
import type { InvoiceRefusal } from "@leaderlab/ledger";
import { childPreimage, combineShares, sha256Hex } from "../htlc/amp.ts";
import { keysendType } from "../htlc/custom-records.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import { htlcStates, invoiceStates, paidMsat } from "../states/invoice-states.ts";
import {
  type InvoiceHtlc,
  type InvoiceRecord,
  isAmp,
  isPending,
  isSameHtlc,
  listUncollected,
} from "./invoice-record.ts";

/** A node rejects an HTLC that expires in fewer blocks than this. */
export const rejectDelta = 19;
/**
 * The maximum number of HTLCs per invoice. An invoice is stored as one record, which must fit into
 * one etcd request.
 */
const maxHtlcs = 2000;

/** The result of applying an HTLC. A rejected HTLC may still cancel the rest of its set. */
export interface HtlcEffect {
  readonly changed?: InvoiceRecord | undefined;
  readonly refusal?: InvoiceRefusal;
}

/** Returns the invoice's record of an HTLC that it has already accepted. */
export function findHtlc(
  invoice: InvoiceRecord,
  { htlc }: IncomingPayment,
): InvoiceHtlc | undefined {
  return invoice.htlcs.find((item) => isSameHtlc(item, htlc));
}

/** Returns whether an HTLC exists, and has been neither settled nor canceled. */
export function isHeld(htlc: InvoiceHtlc | undefined): htlc is InvoiceHtlc & { state: "ACCEPTED" } {
  return htlc !== undefined && htlcStates[htlc.state].isHeld;
}

/** Returns the unresolved HTLCs of one AMP set, or of a regular invoice if `setId` is omitted. */
function pendingSet(invoice: InvoiceRecord, setId?: string): readonly InvoiceHtlc[] {
  return invoice.htlcs.filter(({ state, amp }) => htlcStates[state].isHeld && amp?.setId === setId);
}

/** Returns whether an HTLC carries the preimage of its own hash. */
export function isValidKeysend({ records, hash }: IncomingPayment): boolean {
  const preimage = records?.[keysendType];
  return preimage?.length === 64 && sha256Hex(preimage) === hash;
}

/**
 * Adds an HTLC to an invoice. If the HTLC completes its set, the preimage is released, or the invoice moves to
 * ACCEPTED if it is a hold invoice.
 */
export function addHtlc(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
  nowMs: number,
): HtlcEffect {
  const refusal = checkHtlc(invoice, payment);
  if (refusal !== undefined) return { refusal };
  const { amp, hash } = payment;
  const htlc: InvoiceHtlc = {
    ...payment.htlc,
    amountMsat: String(payment.amountMsat),
    totalMsat: String(mppTotal(payment)),
    acceptUnix: Math.floor(nowMs / 1000),
    resolveUnix: 0,
    state: "ACCEPTED",
    records: { ...payment.records, ...payment.wireRecords },
    ...(amp && { amp: { ...amp, hash, preimage: "" } }),
  };
  const withNewHtlc = withHtlcs(invoice, [...invoice.htlcs, htlc]);
  const set = pendingSet(withNewHtlc, amp?.setId);
  if (paidMsat(set) < mppTotal(payment)) return { changed: withNewHtlc };
  if (amp !== undefined) {
    const changed = settleAmpSet(withNewHtlc, amp.setId, nowMs);
    return changed ? { changed } : refuseSet(invoice, payment, "AMP_RECONSTRUCTION", nowMs);
  }
  if (invoice.isHold && !invoiceStates[invoice.state].isReleased) {
    return { changed: withHtlcs({ ...withNewHtlc, state: "ACCEPTED" }, withNewHtlc.htlcs) };
  }
  return { changed: releaseInvoice(withNewHtlc, invoice.preimage) };
}

/** Rejects a new HTLC and cancels the earlier ones in its set. */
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

/** Releases an invoice's preimage for its held HTLCs. A settled invoice stays settled. */
export function releaseInvoice(invoice: InvoiceRecord, preimage: string): InvoiceRecord {
  const htlcs = invoice.htlcs.map(
    (htlc): InvoiceHtlc =>
      htlcStates[htlc.state].isHeld ? { ...htlc, state: "PENDING_SETTLE" } : htlc,
  );
  const state = invoiceStates[invoice.state].isFinal ? invoice.state : "PENDING_SETTLE";
  return withHtlcs({ ...invoice, preimage, state }, htlcs);
}

/**
 * Records that released HTLCs were collected or lost. With the last one, the invoice is settled, or
 * canceled if any was lost.
 */
export function finalizeHtlcs(
  invoice: InvoiceRecord,
  ended: readonly InvoiceHtlc[],
  isCollected: boolean,
  nowMs: number,
): InvoiceRecord {
  const resolveUnix = Math.floor(nowMs / 1000);
  const state = isCollected ? "SETTLED" : "FAILED";
  const htlcs = invoice.htlcs.map(
    (htlc): InvoiceHtlc => (ended.includes(htlc) ? { ...htlc, state, resolveUnix } : htlc),
  );
  const changed = withHtlcs(invoice, htlcs);
  if (!isPending(changed) || listUncollected(changed).length > 0) return changed;
  return htlcs.some((htlc) => htlc.state === "FAILED")
    ? { ...changed, state: "CANCELED" }
    : { ...changed, state: "SETTLED", settledUnix: resolveUnix };
}

/** Cancels an invoice and its pending HTLCs. */
export function cancelInvoice(invoice: InvoiceRecord, nowMs: number): InvoiceRecord {
  return { ...cancelHtlcs(invoice, invoice.htlcs, "INVOICE_CANCELED", nowMs), state: "CANCELED" };
}

/** Cancels each of the given HTLCs that is still pending. */
export function cancelHtlcs(
  invoice: InvoiceRecord,
  canceled: readonly InvoiceHtlc[],
  refusal: InvoiceRefusal,
  nowMs: number,
): InvoiceRecord {
  const htlcs = invoice.htlcs.map((htlc) =>
    canceled.includes(htlc) ? resolve(htlc, { state: "CANCELED", refusal }, nowMs) : htlc,
  );
  // lnd keeps reporting the amount that a canceled hold invoice had accepted.
  return isAmp(invoice) ? withHtlcs(invoice, htlcs) : { ...invoice, htlcs };
}

/**
 * Settles an AMP set, and leaves the invoice open for more payments. Returns undefined if the
 * shares do not reconstruct the preimages.
 */
function settleAmpSet(
  invoice: InvoiceRecord,
  setId: string,
  nowMs: number,
): InvoiceRecord | undefined {
  const shards = pendingSet(invoice, setId).flatMap(({ amp }) => amp ?? []);
  const root = combineShares(shards.map(({ share }) => share));
  if (shards.some((shard) => sha256Hex(childPreimage(root, shard)) !== shard.hash))
    return undefined;
  const htlcs = invoice.htlcs.map((htlc) => {
    if (htlc.amp?.setId !== setId) return htlc;
    const amp = { ...htlc.amp, preimage: childPreimage(root, htlc.amp) };
    return resolve(htlc, { state: "SETTLED", amp }, nowMs);
  });
  return { ...invoice, htlcs };
}

function resolve(htlc: InvoiceHtlc, result: Partial<InvoiceHtlc>, nowMs: number): InvoiceHtlc {
  if (!htlcStates[htlc.state].isHeld) return htlc;
  return { ...htlc, ...result, resolveUnix: Math.floor(nowMs / 1000) };
}

/**
 * Replaces an invoice's HTLCs and updates the amount paid. An incomplete set counts only for AMP.
 */
function withHtlcs(invoice: InvoiceRecord, htlcs: readonly InvoiceHtlc[]): InvoiceRecord {
  const countsAsPaid = invoice.state !== "OPEN" || isAmp(invoice);
  return { ...invoice, htlcs, amountPaidMsat: String(countsAsPaid ? paidMsat(htlcs) : 0n) };
}

/** Returns the MPP total, or 0 without an MPP record. */
function mppTotal({ paymentAddr, totalMsat, amountMsat }: IncomingPayment): bigint {
  return paymentAddr === "" ? 0n : BigInt(totalMsat ?? amountMsat);
}

function checkHtlc(invoice: InvoiceRecord, payment: IncomingPayment): InvoiceRefusal | undefined {
  const { amp, paymentAddr, htlc } = payment;
  if (amp !== undefined && (paymentAddr === "" || /^0+$/.test(amp.setId))) return "AMP_ERROR";
  if (isAmp(invoice) !== (amp !== undefined)) return "HTLC_INVOICE_TYPE_MISMATCH";
  if (invoice.htlcs.length >= maxHtlcs) return "INVOICE_NOT_OPEN";
  const refusal =
    paymentAddr === "" ? checkLegacyHtlc(invoice, payment) : checkMppHtlc(invoice, payment);
  const minExpiry =
    htlc.acceptHeight + Math.max(payment.rejectDelta ?? rejectDelta, invoice.finalCltvDelta);
  return refusal ?? (htlc.expiryHeight < minExpiry ? "INVOICE_EXPIRY_TOO_SOON" : undefined);
}

/** Validates an HTLC with an MPP record. Any overpayment is accepted. */
function checkMppHtlc(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
): InvoiceRefusal | undefined {
  const [total, setId] = [mppTotal(payment), payment.amp?.setId];
  const isSetSettled = setId !== undefined && invoice.settledSets?.[setId] !== undefined;
  if (invoice.state !== "OPEN" || isSetSettled) return "INVOICE_NOT_OPEN";
  if (invoice.paymentAddr !== payment.paymentAddr) return "ADDRESS_MISMATCH";
  if (total === 0n || total < BigInt(invoice.valueMsat)) return "SET_TOTAL_TOO_LOW";
  const hasTotalMismatch = pendingSet(invoice, setId).some(
    (htlc) => htlc.totalMsat !== String(total),
  );
  return hasTotalMismatch ? "SET_TOTAL_MISMATCH" : undefined;
}

/**
 * Validates an HTLC without an MPP record. Only keysend passes, even if its invoice is already
 * settled.
 */
function checkLegacyHtlc(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
): InvoiceRefusal | undefined {
  if (invoice.state === "CANCELED") return "INVOICE_CANCELED";
  if (payment.amountMsat < BigInt(invoice.valueMsat)) return "INVOICE_UNDERPAID";
  if (invoice.paymentAddr !== "" && !isValidKeysend(payment)) return "ADDRESS_MISMATCH";
  return pendingSet(invoice).some((htlc) => htlc.totalMsat !== "0") ? "MPP_IN_PROGRESS" : undefined;
}

/** Cancels an HTLC whose set is still incomplete. */
export function expirePart(
  invoice: InvoiceRecord,
  payment: IncomingPayment,
  nowMs: number,
): HtlcEffect {
  const htlc = findHtlc(invoice, payment);
  if (!isHeld(htlc) || invoiceStates[invoice.state].isUnresolved) return {};
  if (invoice.state === "CANCELED") return { changed: cancelInvoice(invoice, nowMs) };
  return { changed: cancelHtlcs(invoice, [htlc], "MPP_INVOICE_TIMEOUT", nowMs) };
}
