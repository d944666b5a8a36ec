/** BOLT 4 failure codes, with lnd's names. */
export type WireFailure =
  | "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS"
  | "FINAL_INCORRECT_CLTV_EXPIRY"
  | "FINAL_INCORRECT_HTLC_AMOUNT"
  | "MPP_TIMEOUT"
  | "AMOUNT_BELOW_MINIMUM"
  | "FEE_INSUFFICIENT"
  | "INCORRECT_CLTV_EXPIRY"
  | "EXPIRY_TOO_SOON"
  | "EXPIRY_TOO_FAR"
  | "CHANNEL_DISABLED"
  | "TEMPORARY_CHANNEL_FAILURE"
  | "PERMANENT_CHANNEL_FAILURE"
  | "UNKNOWN_NEXT_PEER"
  | "INVALID_ONION_VERSION"
  | "INVALID_ONION_HMAC"
  | "INVALID_ONION_KEY"
  | "INVALID_ONION_BLINDING";

/** The reasons for which a payee rejects an HTLC, with lnd's names. */
export type InvoiceRefusal =
  | "UNKNOWN_INVOICE"
  | "INVOICE_CANCELED"
  | "INVOICE_UNDERPAID"
  | "INVOICE_NOT_OPEN"
  | "INVOICE_EXPIRY_TOO_SOON"
  | "MPP_INVOICE_TIMEOUT"
  | "MPP_IN_PROGRESS"
  | "ADDRESS_MISMATCH"
  | "SET_TOTAL_MISMATCH"
  | "SET_TOTAL_TOO_LOW"
  | "INVALID_KEYSEND"
  | "HTLC_INVOICE_TYPE_MISMATCH"
  | "AMP_ERROR"
  | "AMP_RECONSTRUCTION"
  | "EXTERNAL_VALIDATION_FAILED"
  | "INVOICE_INTERCEPTOR_ERROR";

/** The reason that a node rejects an HTLC. Only the code reaches the payer. */
export interface HtlcRefusal {
  /** Default: INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS. */
  readonly code?: WireFailure;
  readonly detail:
    | InvoiceRefusal
    | "NO_DETAIL"
    | "HTLC_EXCEEDS_MAX"
    | "INSUFFICIENT_BALANCE"
    | "FORWARDS_DISABLED"
    | "CIRCULAR_ROUTE";
  readonly text: string;
}

/**
 * Creates a rejection without a detail. Its text is the code in Go's spelling, such as
 * `UnknownNextPeer`.
 */
export function refusalFromCode(code: WireFailure): HtlcRefusal {
  const words = code.split("_").map((word) => word[0] + word.slice(1).toLowerCase());
  return { code, detail: "NO_DETAIL", text: words.join("") };
}

/** Link failures for which lnd reports a detail. */
export const linkRefusals = {
  exceedsMax: {
    code: "TEMPORARY_CHANNEL_FAILURE",
    detail: "HTLC_EXCEEDS_MAX",
    text: "htlc exceeds maximum policy amount",
  },
  noBandwidth: {
    code: "TEMPORARY_CHANNEL_FAILURE",
    detail: "INSUFFICIENT_BALANCE",
    text: "insufficient bandwidth to route htlc",
  },
  circular: {
    code: "TEMPORARY_CHANNEL_FAILURE",
    detail: "CIRCULAR_ROUTE",
    text: "same incoming and outgoing channel",
  },
  forwardsDisabled: {
    code: "CHANNEL_DISABLED",
    detail: "FORWARDS_DISABLED",
    text: "node configured to disallow forwards",
  },
} as const satisfies Record<string, HtlcRefusal>;
