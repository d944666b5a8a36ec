import type { InvoiceRefusal } from "@leaderlab/ledger";
import type { AmpShare } from "../htlc/amp.ts";
import {
  type HtlcState,
  htlcStates,
  type InvoiceState,
  invoiceStates,
} from "../states/invoice-states.ts";

/** What the payer of an offer asked for. Bytes are hex strings. */
export interface OfferDetail {
  readonly offerHash: string;
  readonly payerId: string;
  /** 0 if the offer has no quantity. */
  readonly quantity: number;
  readonly note: string;
}

/** An HTLC that pays an invoice, fully or in part. */
export interface InvoiceHtlc {
  readonly chanId: string;
  readonly htlcIndex: number;
  readonly amountMsat: string;
  /**
   * The MPP total, or "0" without an MPP record. Absent in records from older leaderlab versions.
   */
  readonly totalMsat?: string;
  /** The AMP record. Its preimage is empty until the set is complete. */
  readonly amp?: AmpShare & { readonly hash: string; readonly preimage: string };
  /** Why the HTLC was canceled. */
  readonly refusal?: InvoiceRefusal;
  readonly acceptHeight: number;
  readonly expiryHeight: number;
  readonly acceptUnix: number;
  /** When the HTLC was resolved, or 0 while it is pending. */
  readonly resolveUnix: number;
  readonly state: HtlcState;
  /** The HTLC's custom records by TLV type, in hex. */
  readonly records?: Readonly<Record<string, string>>;
}

/** A stored invoice. Bytes are hex strings, and amounts are decimal strings in millisatoshis. */
export interface InvoiceRecord {
  /** Counts from 1 in order of creation. */
  readonly addIndex: number;
  /** Counts from 1 in order of settlement. 0 until the invoice is settled. */
  readonly settleIndex: number;
  readonly hash: string;
  /** Empty for a hold invoice whose preimage is unknown. */
  readonly preimage: string;
  readonly paymentAddr: string;
  readonly paymentRequest: string;
  readonly memo: string;
  readonly valueMsat: string;
  readonly amountPaidMsat: string;
  readonly createdUnixMs: number;
  /** When the invoice was settled, or 0. */
  readonly settledUnix: number;
  readonly expirySeconds: number;
  readonly finalCltvDelta: number;
  readonly features: readonly number[];
  readonly isHold: boolean;
  /** Whether a keysend payment created the invoice. */
  readonly isKeysend?: boolean;
  /** Set if a payment to an offer created the invoice. */
  readonly offer?: OfferDetail;
  readonly state: InvoiceState;
  readonly htlcs: readonly InvoiceHtlc[];
  /** The settle index of each payment to an AMP invoice, by set id. The invoice itself stays OPEN. */
  readonly settledSets?: Readonly<Record<string, number>>;
}

/** An invoice before it is stored. */
export type NewInvoice = Omit<InvoiceRecord, "addIndex">;

/** Returns whether an invoice is neither settled nor canceled. */
export function isPending({ state }: InvoiceRecord): boolean {
  return !invoiceStates[state].isFinal;
}

/** Returns the HTLCs whose preimage is released, and that are neither collected nor lost yet. */
export function listUncollected({ htlcs }: InvoiceRecord): readonly InvoiceHtlc[] {
  return htlcs.filter(({ state }) => htlcStates[state].isUncollected);
}

/** Identifies an HTLC among all that a node has received. */
export type HtlcId = Pick<InvoiceHtlc, "chanId" | "htlcIndex">;

export const isSameHtlc = (a: HtlcId, b: HtlcId): boolean =>
  a.chanId === b.chanId && a.htlcIndex === b.htlcIndex;

/** Returns an invoice's state. An AMP invoice stays open, but counts as settled after a payment. */
export function getOverallState({ state, settledSets }: InvoiceRecord): InvoiceState {
  return settledSets === undefined ? state : "SETTLED";
}

/** Returns whether an invoice is an AMP invoice, which can be paid several times. */
export function isAmp({ features }: InvoiceRecord): boolean {
  return features.includes(30);
}

/** An update for SubscribeInvoices. For AMP, `setId` is the set that was settled. */
export interface InvoiceUpdate {
  readonly invoice: InvoiceRecord;
  readonly setId?: string | undefined;
}

/** A change to an invoice. RPC clients are not notified of the kind "htlcs". */
export interface InvoiceEvent extends InvoiceUpdate {
  readonly kind: "added" | "state" | "htlcs";
}

/** Returns an update's settle index, or 0 if it settled nothing. */
export function getSettleIndex({ invoice, setId = "" }: InvoiceUpdate): number {
  return invoice.settledSets?.[setId] ?? invoice.settleIndex;
}

/** Returns the settled HTLCs of one payment to an AMP invoice. */
export function listSettledHtlcs({ htlcs }: InvoiceRecord, setId: string): readonly InvoiceHtlc[] {
  return htlcs.filter(({ amp, state }) => amp?.setId === setId && state === "SETTLED");
}

/** Returns when an invoice expires. */
export function expiresAtUnixMs({
  createdUnixMs,
  expirySeconds,
  paymentRequest,
}: InvoiceRecord): number {
  // The invoice of a spontaneous payment is open only for a moment. `KeysendTimers` ends a hold.
  if (paymentRequest === "") return Number.MAX_SAFE_INTEGER;
  return createdUnixMs + expirySeconds * 1000;
}

/**
 * Returns an invoice as of a given time. An open invoice counts as canceled once it has expired.
 */
export function applyExpiry(invoice: InvoiceRecord, nowUnixMs: number): InvoiceRecord {
  if (invoice.state !== "OPEN" || nowUnixMs < expiresAtUnixMs(invoice)) return invoice;
  return { ...invoice, state: "CANCELED" };
}
