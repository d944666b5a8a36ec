import type { CustomRecords, HtlcRefusal, InvoiceRefusal } from "@leaderlab/ledger";
import type { AmpShare } from "./amp.ts";

/** An HTLC that has reached its payee: a whole payment, or one part of a multi-part payment. */
export interface IncomingPayment {
  readonly hash: string;
  /** The payment address, or empty without an MPP record. */
  readonly paymentAddr: string;
  readonly amountMsat: bigint;
  /** The total of all parts, as a decimal string. Default: `amountMsat`. */
  readonly totalMsat?: string | undefined;
  readonly amp?: AmpShare | undefined;
  readonly htlc: {
    readonly chanId: string;
    readonly htlcIndex: number;
    readonly acceptHeight: number;
    readonly expiryHeight: number;
  };
  /** Custom records from the payer, inside the onion. */
  readonly records?: CustomRecords | undefined;
  /** Custom records from the previous hop, outside the onion. */
  readonly wireRecords?: CustomRecords | undefined;
  /** The index of the payment at the payer. All parts of a payment share it. */
  readonly paymentIndex?: number;
  /** How many blocks the payee requires until the HTLC expires. The payee sets it. Default: 19. */
  readonly rejectDelta?: number | undefined;
}

/** The result of an HTLC: settled with a preimage, or rejected by the invoice. */
export type PaymentOutcome =
  | { readonly outcome: "settled"; readonly preimage: string }
  | { readonly outcome: "refused"; readonly detail?: InvoiceRefusal };

/** lnd's `failure_string` in HTLC events. */
const refusalTexts: Readonly<Record<InvoiceRefusal, string>> = {
  UNKNOWN_INVOICE: "invoice not found",
  INVOICE_CANCELED: "canceled",
  INVOICE_UNDERPAID: "amount too low",
  INVOICE_NOT_OPEN: "invoice no longer open",
  INVOICE_EXPIRY_TOO_SOON: "expiry too soon",
  MPP_INVOICE_TIMEOUT: "mpp timeout",
  MPP_IN_PROGRESS: "mpp reception in progress",
  ADDRESS_MISMATCH: "payment address mismatch",
  SET_TOTAL_MISMATCH: "htlc total amt doesn't match set total",
  SET_TOTAL_TOO_LOW: "set total too low for invoice",
  INVALID_KEYSEND: "invalid keysend parameters",
  HTLC_INVOICE_TYPE_MISMATCH: "htlc invoice type mismatch",
  AMP_ERROR: "invalid amp parameters",
  AMP_RECONSTRUCTION: "amp reconstruction failed",
  EXTERNAL_VALIDATION_FAILED: "external validation failed",
  INVOICE_INTERCEPTOR_ERROR: "invoice interceptor failed",
};

/**
 * Returns the failure for a rejected HTLC. The wire code hides the reason, except for an MPP
 * timeout.
 */
export function toPayeeFailure(detail: InvoiceRefusal = "UNKNOWN_INVOICE"): Required<HtlcRefusal> {
  const code =
    detail === "MPP_INVOICE_TIMEOUT" ? "MPP_TIMEOUT" : "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS";
  return { code, detail, text: refusalTexts[detail] };
}
