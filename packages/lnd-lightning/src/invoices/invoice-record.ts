import type { InvoiceRefusal } from "@leaderlab/ledger";
import type { AmpShare } from "../htlc/amp.ts";

/** The state of an invoice. */
export type InvoiceState = "OPEN" | "SETTLED" | "CANCELED" | "ACCEPTED";

/** One part of a payment that has come in. */
export interface InvoiceHtlc {
  readonly chanId: string;
  readonly htlcIndex: number;
  readonly amountMsat: string;
  /** The sum that its set is to reach; 0 without an MPP record. Absent in records of earlier releases. */
  readonly totalMsat?: string;
  /** The preimage is empty until the set is complete. */
  readonly amp?: AmpShare & { readonly hash: string; readonly preimage: string };
  /** Why it was canceled. */
  readonly refusal?: InvoiceRefusal;
  readonly acceptHeight: number;
  readonly expiryHeight: number;
  readonly acceptUnix: number;
  /** 0: not resolved yet. */
  readonly resolveUnix: number;
  readonly state: "ACCEPTED" | "SETTLED" | "CANCELED";
  /** Custom records that came with it, by type, in hexadecimal. */
  readonly records?: Readonly<Record<string, string>>;
}

/** A stored invoice. Bytes are hexadecimal digits, amounts are decimal, in millisatoshis. */
export interface InvoiceRecord {
  /** From 1 on, in the order of creation. */
  readonly addIndex: number;
  /** From 1 on, in the order of settling; 0: not settled. */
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
  /** 0: not settled. */
  readonly settledUnix: number;
  readonly expirySeconds: number;
  readonly finalCltvDelta: number;
  readonly features: readonly number[];
  readonly isHold: boolean;
  /** Whether a payment without an invoice has made it. */
  readonly isKeysend?: boolean;
  readonly state: InvoiceState;
  readonly htlcs: readonly InvoiceHtlc[];
  /** The settle index of each payment to an AMP invoice, by set id. The invoice itself stays OPEN. */
  readonly settledSets?: Readonly<Record<string, number>>;
}

/** An invoice before it is stored. */
export type NewInvoice = Omit<InvoiceRecord, "addIndex">;

/** Whether it can still be paid, or is being paid. */
export function isPending({ state }: InvoiceRecord): boolean {
  return state === "OPEN" || state === "ACCEPTED";
}

/** Whether it can be paid several times, by AMP. */
export function isAmp({ features }: InvoiceRecord): boolean {
  return features.includes(30);
}

/** A change that subscribers of all invoices see: for AMP, with the set that was settled. */
export interface InvoiceUpdate {
  readonly invoice: InvoiceRecord;
  readonly setId?: string | undefined;
}

/** The settle index of an update; 0 when it settled nothing. */
export function settleIndexOf({ invoice, setId = "" }: InvoiceUpdate): number {
  return invoice.settledSets?.[setId] ?? invoice.settleIndex;
}

/** When it expires. */
export function endsAtUnixMs({
  createdUnixMs,
  expirySeconds,
  paymentRequest,
}: InvoiceRecord): number {
  // The invoice of a spontaneous payment is paid as it is made.
  if (paymentRequest === "") return Number.MAX_SAFE_INTEGER;
  return createdUnixMs + expirySeconds * 1000;
}

/** The invoice at a given time: an unpaid one is canceled once it has expired. */
export function atTime(invoice: InvoiceRecord, nowUnixMs: number): InvoiceRecord {
  if (invoice.state !== "OPEN" || nowUnixMs < endsAtUnixMs(invoice)) return invoice;
  return { ...invoice, state: "CANCELED" };
}
