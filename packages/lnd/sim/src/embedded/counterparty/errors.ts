import { visibleLines } from "@leaderlab/text";

const codesByKind = {
  invalid: "LAB_INVALID_ARGUMENT",
  notFound: "LAB_NOT_FOUND",
  conflict: "LAB_CONFLICT",
};

/** The counterparty cannot do what was asked. The message says why, and what to do. */
export class CounterpartyError extends Error {
  override readonly name: string = "CounterpartyError";
  /** Whether an argument is invalid, names nothing in the lab, or conflicts with the lab's state. */
  readonly kind: "invalid" | "notFound" | "conflict";
  /** One of the codes of `LabError`. A `PaymentError` has lnd's instead. */
  readonly code: string | null;
  /** Set if the call timed out or lost its node midway. It may still have taken effect. */
  declare readonly isInterrupted?: true;

  constructor(
    kind: CounterpartyError["kind"],
    message: string,
    { code, cause }: { readonly code?: string | undefined; readonly cause?: unknown } = {},
  ) {
    // Messages quote the names and invoices that a caller has passed.
    super(visibleLines(message).join("\n"), cause === undefined ? {} : { cause });
    this.kind = kind;
    this.code = code ?? codesByKind[kind];
  }
}

/** Returns the error for a node that is offline, or that did not answer in time. */
export function unavailable(message: string): CounterpartyError {
  return new CounterpartyError("conflict", message, { code: "LAB_UNAVAILABLE" });
}

/** Returns the error for something that only simulated nodes can do. `action` completes "cannot …". */
export function unsupported(action: string, advice = ""): CounterpartyError {
  const message = `a lab on real lnd cannot ${action}. ${advice && `${advice} `}Skip this test there, or run it on simulated nodes.`;
  return new CounterpartyError("conflict", message, { code: "LAB_UNSUPPORTED" });
}

/** Marks the error of a call whose outcome is unknown. */
export function interrupted<T extends CounterpartyError>(error: T): T {
  return Object.assign(error, { isInterrupted: true });
}

/** Returns the error for custom records on a payment that has an invoice. */
export function onlyForKeysend(): CounterpartyError {
  const message = "only a keysend takes custom records; pay a node, such as lnd, or leave them out";
  return new CounterpartyError("invalid", message);
}

/** Throws if a payment that is not to an offer has a quantity or a note. */
export function rejectOfferOptions(options: {
  readonly quantity?: number | undefined;
  readonly note?: string | undefined;
}): void {
  if ((options.quantity ?? options.note) === undefined) return;
  throw new CounterpartyError(
    "invalid",
    "only an offer takes a quantity or a note; leave them out",
  );
}

/** The reasons why a payment can fail. */
export const paymentFailureReasons = [
  "invalid_invoice",
  "expired",
  "already_paid",
  "canceled",
  "in_flight",
  "no_amount",
  "amount_too_low",
  "amount_too_high",
  "no_route",
  "insufficient_balance",
  "payee_offline",
  "payer_offline",
  "injected",
  "rejected",
  "lnurl_unsupported",
  "lnurl_unreachable",
  "lnurl_refused",
  "lnurl_invalid",
  "lnurl_unpaid",
] as const;

export type PaymentFailureReason = (typeof paymentFailureReasons)[number];

/** A payment failed. */
export class PaymentError extends CounterpartyError {
  override readonly name = "PaymentError";
  /** The actual cause, which lnd often hides from a payer. */
  readonly reason: PaymentFailureReason;
  /** What lnd tells the payer, such as `FAILURE_REASON_NO_ROUTE`. Null if it sends no payment. */
  override readonly code: string | null;

  constructor(reason: PaymentFailureReason, message: string, code: string | null = null) {
    const isBadInput = reason === "invalid_invoice" || reason === "lnurl_unsupported";
    super(isBadInput ? "invalid" : "conflict", message);
    this.reason = reason;
    this.code = code;
  }
}
