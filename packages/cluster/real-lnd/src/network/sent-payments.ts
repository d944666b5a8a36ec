import type { LightningNetwork, PaymentSummary } from "@leaderlab/lnd-lightning";
import type { NodeMirror } from "./node-mirror.ts";

type StuckPayments = LightningNetwork["failures"]["stuck"];
type Sent = Parameters<StuckPayments["onSent"]>[0];

/** Tells the lab's `StuckPayments` when a real payment starts, reaches its payee and ends. */
export class SentPayments {
  readonly #stuck: StuckPayments;
  readonly #refresh: () => Promise<unknown>;
  readonly #signal: AbortSignal;
  /** The payments in flight, by hash. */
  readonly #inFlight = new Map<string, { readonly payment: Sent; hasArrived: boolean }>();

  /** `refresh` reads the new payments of every node. `signal` aborts when the lab stops. */
  constructor(stuck: StuckPayments, refresh: () => Promise<unknown>, signal: AbortSignal) {
    this.#stuck = stuck;
    this.#refresh = refresh;
    this.#signal = signal;
  }

  onPayment({ pubkey: from }: NodeMirror, summary: PaymentSummary): void {
    const { hash, destination: to, valueMsat, request, status } = summary;
    const payment = {
      from,
      to,
      hash,
      amountMsat: BigInt(valueMsat),
      request: request.toLowerCase(),
    };
    // An earlier attempt with this hash may have ended unseen.
    this.#stuck.onEnd(payment);
    if (status === "IN_FLIGHT") {
      this.#inFlight.set(hash, { payment, hasArrived: false });
      this.#stuck.onStart(payment);
    } else if (this.#inFlight.get(hash)?.payment.from === from) this.#inFlight.delete(hash);
  }

  isWaiting(hash: string): boolean {
    const payment = this.#inFlight.get(hash)?.payment;
    return payment !== undefined && this.#stuck.isWaiting(payment);
  }

  /**
   * Returns the hash of an AMP payment in flight to this payee and request, which is empty for a
   * spontaneous one. It is the payer's set ID, and differs from the hashes of the invoice and of the HTLCs.
   */
  async findAmpPayment(payee: string, request: string): Promise<string | undefined> {
    await this.#refresh();
    // A keysend has no request either. The destination is unknown until the payment has an attempt.
    const entries = [...this.#inFlight.values()].filter(
      ({ payment }) =>
        payment.request === request && payment.from !== payee && [payee, ""].includes(payment.to),
    );
    return (entries.find(({ hasArrived }) => !hasArrived) ?? entries.at(-1))?.payment.hash;
  }

  /** Called when an HTLC has reached its payee. Resolves with its payment, if its payer is known. */
  async noteArrival(hash: string): Promise<Sent | undefined> {
    if (!this.#inFlight.has(hash)) await this.#refresh();
    const entry = this.#inFlight.get(hash);
    if (entry?.hasArrived === false) {
      entry.hasArrived = true;
      this.#stuck.onSent(entry.payment);
    }
    return entry?.payment;
  }

  /** Resolves when the payee may process an HTLC, with false if it has to reject it. */
  async admit(hash: string): Promise<boolean> {
    const payment = await this.noteArrival(hash);
    if (payment === undefined) return true;
    await this.#stuck.waitForRelease(payment, this.#signal);
    return this.#stuck.get(payment)?.state !== "rejected";
  }
}
