import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { LightningNetwork, ReceivePayment, Reply } from "../htlc/lightning-network.ts";
import type { FailureReason } from "../htlc/payment-record.ts";

/** A payment that a node sends. */
export interface OutgoingPayment {
  /** The payment hash in hex. */
  readonly hash: string;
  /** The payee's public key, in hexadecimal. */
  readonly destination: string;
  readonly amountMsat: bigint;
}

/** The result of a payment: its preimage in hex, or the reason why it fails. */
export type PaymentResult =
  | { readonly preimage: string }
  | { readonly failure: Exclude<FailureReason, "FAILURE_REASON_NONE"> };

/** Decides a payment's result, or returns undefined to let the network deliver it. */
export type DecidePayment = (payment: OutgoingPayment) => PaymentResult | undefined;

const maxDecisions = 10_000;

/** Wraps a network so that a test can decide the result of payments. */
export class ScriptedPayments implements LightningNetwork {
  readonly save?: () => Promise<void> | undefined;
  readonly #network: LightningNetwork;
  /** Decisions by payment index, so that all parts of a payment get the same result. */
  readonly #decisions = new Map<number, PaymentResult | undefined>();
  #decide: DecidePayment | undefined;

  constructor(network: LightningNetwork) {
    this.#network = network;
    if (network.save !== undefined) this.save = network.save.bind(network);
  }

  get ledger(): LightningNetwork["ledger"] {
    return this.#network.ledger;
  }

  get directPayments(): boolean {
    return this.#network.directPayments;
  }

  get failures(): LightningNetwork["failures"] {
    return this.#network.failures;
  }

  /** @internal */
  get collections(): LightningNetwork["collections"] {
    return this.#network.collections;
  }

  /** @internal */
  get deliveries(): LightningNetwork["deliveries"] {
    return this.#network.deliveries;
  }

  /** Sets the function that decides all later payments. Throws a TypeError if none can be sent. */
  decideWith(decide: DecidePayment): void {
    if (this.ledger === undefined && !this.directPayments) {
      throw new TypeError(
        "decidePayments: this node can have no channel, so it sends no payments. Start it with directPayments: true.",
      );
    }
    this.#decide = decide;
  }

  join(identity: string, receive: ReceivePayment): Promise<() => void> {
    return this.#network.join(identity, receive);
  }

  #decideOnce(
    { paymentIndex = 0, amountMsat, totalMsat }: IncomingPayment,
    decide: (amountMsat: bigint) => PaymentResult | undefined,
  ): PaymentResult | undefined {
    if (totalMsat === undefined || amountMsat >= BigInt(totalMsat)) return decide(amountMsat);
    if (!this.#decisions.has(paymentIndex)) {
      if (this.#decisions.size >= maxDecisions) this.#decisions.clear();
      this.#decisions.set(paymentIndex, decide(BigInt(totalMsat)));
    }
    return this.#decisions.get(paymentIndex);
  }

  async find(destination: string): Promise<ReceivePayment | undefined> {
    const receive = await this.#network.find(destination);
    const decide = this.#decide;
    if (decide === undefined) return receive;
    return async (payment, signal): Promise<Reply> => {
      const result = this.#decideOnce(payment, (amountMsat) =>
        decide({ ...payment, amountMsat, destination }),
      );
      if (result === undefined) {
        return (
          receive?.(payment, signal) ?? {
            outcome: "failed",
            reason: "FAILURE_REASON_INSUFFICIENT_BALANCE",
          }
        );
      }
      return "failure" in result
        ? { outcome: "failed", reason: result.failure }
        : { outcome: "settled", preimage: result.preimage };
    };
  }
}
