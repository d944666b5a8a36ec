import type { FailureReason } from "./payment-record.ts";

/** A reason with which a test can make a payment fail. */
export type InjectedFailure = Exclude<FailureReason, "FAILURE_REASON_NONE">;

/** Lets a test fail the next payment on a network before any HTLC is sent. */
export class PaymentFailures {
  /** The reason with which the next payment fails, if any. */
  next: InjectedFailure | undefined;

  /** Returns `next` and clears it. */
  take(): InjectedFailure | undefined {
    const { next } = this;
    this.next = undefined;
    return next;
  }
}
