import type { StuckPayment } from "@leaderlab/ledger";
import { createBroadcast, until } from "@leaderlab/lnd-node";
import type { PaymentRecord } from "./payment-record.ts";

/** Identifies a payment by its payer and its hash. */
export type PaymentKey = Pick<StuckPayment, "from" | "hash">;

/** The key of `Payments.stuck` in the ledger. */
const formatKey = ({ from, hash }: PaymentKey) => `${from} ${hash}`;

/** Describes a payment of the node `from` as `StuckPayments` takes it. */
export function toStuckPayment(from: string, payment: PaymentRecord): Omit<StuckPayment, "state"> {
  const { destination: to, hash, valueMsat, paymentRequest } = payment;
  return { from, to, hash, amountMsat: BigInt(valueMsat), request: paymentRequest.toLowerCase() };
}

/**
 * Lets a test keep a payment in flight. Its HTLCs travel as usual, but the payee does not process
 * them until the payment is released.
 */
export class StuckPayments {
  /** Whether the next payment gets stuck. */
  isArmed = false;
  /** @internal Decides whether a payment gets stuck for a while, once one of its HTLCs has been sent. */
  shouldStick: ((payment: StuckPayment) => boolean) | undefined;
  readonly #payments: Map<string, StuckPayment>;
  readonly #changes = createBroadcast<void>();

  /** `payments` is the ledger's table if there is one, so that a stored lab keeps them. */
  constructor(payments = new Map<string, StuckPayment>()) {
    this.#payments = payments;
    for (const payment of this.list()) {
      // A payment from outside ended with the process that sent it.
      if (payment.from === "") this.onEnd(payment);
      else if (payment.isTemporary) this.release(payment, "delivered");
    }
  }

  /** The payments that got stuck and have not ended, including those that were released. */
  list(): readonly StuckPayment[] {
    return [...this.#payments.values()];
  }

  get(key: PaymentKey): StuckPayment | undefined {
    return this.#payments.get(formatKey(key));
  }

  /** Whether a payment is stuck and has not been released. */
  isWaiting(key: PaymentKey): boolean {
    return this.get(key)?.state === "waiting";
  }

  /** Called when a payment starts. Makes it stuck if that was requested. */
  onStart(payment: Omit<StuckPayment, "state">): void {
    if (!this.isArmed) return;
    this.isArmed = false;
    this.#set({ ...payment, state: "waiting" });
  }

  /** @internal Called when an HTLC has been sent, and before its payee sees it. */
  onSent(sent: Omit<StuckPayment, "state">): void {
    const payment = { ...sent, state: "waiting", isTemporary: true } as const;
    if (this.get(payment) === undefined && this.shouldStick?.(payment)) this.#set(payment);
  }

  /** Called when a payment has succeeded or failed. */
  onEnd(key: PaymentKey): void {
    if (this.get(key) === undefined) return;
    this.#payments.delete(formatKey(key));
    this.#changes.publish();
  }

  /** Called when an HTLC has reached the payee. Resolves when its payment is not waiting. */
  async waitForRelease(key: PaymentKey, signal: AbortSignal): Promise<void> {
    const payment = this.get(key);
    if (payment?.state !== "waiting") return;
    this.#set({ ...payment, hasArrived: true });
    await this.until(() => !this.isWaiting(key), signal);
  }

  /** Lets the payee process a waiting payment, or reject it unseen. */
  release(payment: StuckPayment, state: "delivered" | "rejected"): void {
    if (this.isWaiting(payment)) this.#set({ ...payment, state });
  }

  /** Resolves when `predicate` holds, checking after each change, or when the signal aborts. */
  async until(predicate: () => boolean, signal: AbortSignal): Promise<void> {
    await until(this.#changes, predicate, signal);
  }

  #set(payment: StuckPayment): void {
    this.#payments.set(formatKey(payment), payment);
    this.#changes.publish();
  }
}
