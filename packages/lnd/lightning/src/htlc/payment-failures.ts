import type { Ledger } from "@leaderlab/ledger";
import type { FailureReason } from "./payment-record.ts";
import { StuckPayments } from "./stuck-payments.ts";

/** A reason with which a test can make a payment fail. */
export type InjectedFailure = Exclude<FailureReason, "FAILURE_REASON_NONE">;

/** Lets a test fail the next payment on a network before any HTLC is sent, or keep it in flight. */
export class PaymentFailures {
  /** The reason with which the next payment fails, if any. */
  next: InjectedFailure | undefined;
  readonly stuck: StuckPayments;

  constructor(ledger?: Ledger) {
    this.stuck = new StuckPayments(ledger?.payments.stuck);
  }

  /** Returns `next` and clears it. */
  take(): InjectedFailure | undefined {
    const { next } = this;
    this.next = undefined;
    return next;
  }
}
