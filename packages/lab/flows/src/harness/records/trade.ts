import { lapsePayment } from "@leaderlab/lab-core";
import { buyer, checkTrade, type Hold, seller, type TradeBooks } from "../../books/check-trade.ts";
import type { Movement } from "../../books/movement.ts";
import { sum } from "../../books/outcomes.ts";
import type { FlowTrade, TradeStatus } from "../../model/adapter.ts";
import type { InvoiceTerms } from "../../model/flow.ts";
import type { Problem } from "../../model/problem.ts";
import { callNode } from "../flow-lab.ts";
import { mayFail } from "../real-time.ts";
import type { Users } from "./users.ts";

/** An invoice, as the REST API of the app's node returns it. */
interface NodeInvoice {
  readonly state: string;
  readonly preimage_released?: boolean;
  readonly htlcs: readonly { readonly state: string; readonly amt_msat: string }[];
}

interface Decoded {
  readonly payment_hash: string;
  readonly num_msat: string;
}

/** An invoice that was given for a trade's payout. */
export interface Payout {
  readonly invoice: string;
  readonly hash: string;
}

interface PayoutEntry extends Payout {
  readonly routingFeeSats: number;
  user: number;
}

const stages: Readonly<Record<string, Hold["stage"]>> = {
  OPEN: "unpaid",
  ACCEPTED: "held",
  PENDING_SETTLE: "released",
  SETTLED: "settled",
  CANCELED: "canceled",
};
const notFound = 5;

/** One trade of an escrow, between the first user as the seller and the second as the buyer. */
export class Trade {
  readonly hash: string;
  /** The amount owed to the buyer, in satoshis. */
  readonly payoutSats: number;
  /** The fee that the seller pays on top of the payout, in satoshis. */
  readonly feeSats: number;
  readonly #users: Users;
  readonly #handle: FlowTrade;
  readonly #payouts: PayoutEntry[] = [];
  /** The satoshis that were already under review when this trade was opened. */
  #earlierReviewSats = 0;
  #isPaid = false;
  #wasInterrupted = false;
  #isReleaseRequested = false;
  /** Whether the seller has asked to cancel, or the flow lets the payment lapse or get lost. */
  #mayBeCanceled = false;
  #acceptedRequest: TradeBooks["acceptedRequest"];

  private constructor(users: Users, handle: FlowTrade, decoded: Decoded, sats: number) {
    this.#users = users;
    this.#handle = handle;
    this.hash = decoded.payment_hash;
    this.payoutSats = handle.payoutSats ?? sats;
    this.feeSats = Math.max(0, Number(decoded.num_msat) / 1000 - this.payoutSats);
  }

  static async open(users: Users, sats: number): Promise<Trade> {
    const text = `opens a trade of ${sats} sat with ${users.names[buyer]}`;
    const handle = await users.ask(seller, "openTrade", text, users.getOriginal(buyer), sats);
    const path = `/v1/payreq/${encodeURIComponent(handle.invoice)}`;
    const decoded = await callNode<Decoded>(users.context.lab, "bob", path);
    const trade = new Trade(users, handle, decoded, sats);
    trade.#earlierReviewSats = await trade.#readReviewSats();
    return trade;
  }

  get invoice(): string {
    return this.#handle.invoice;
  }

  /** Pays the hold invoice. With `collect: false`, the payment stays released until `collect`. */
  async pay({ collect = true } = {}): Promise<void> {
    await this.#users.log.take("pay", `${this.#users.names[seller]} pays the trade's invoice`, () =>
      this.#counterparty.pay(this.#handle.invoice, { wait: true, collect }),
    );
    this.#isPaid = true;
  }

  async collect(outcome: "all" | "part" | "none"): Promise<void> {
    this.#mayBeCanceled ||= outcome !== "all";
    await this.#users.log.take(
      "collectPayment",
      `the node collects ${outcome} of that payment`,
      () => this.#counterparty.collectPayment(this.#handle.invoice, outcome),
    );
  }

  /** Mines blocks until lnd cancels the held payment. Returns the reason if that is not possible. */
  lapse(): Promise<string | undefined> {
    this.#mayBeCanceled = true;
    const text = "blocks pass until lnd returns the payment to the seller";
    return this.#users.log.take("mine", text, () =>
      lapsePayment(this.#users.context.lab, this.hash),
    );
  }

  /** Notes that the flow interrupts the app's work on this trade, which it may then leave to a person. */
  noteInterruption(): void {
    this.#wasInterrupted = true;
  }

  async release(user = seller): Promise<void> {
    this.#isReleaseRequested ||= user === seller;
    await this.#users.ask(user, "releaseTrade", "releases the trade", this.#handle);
    if (user === seller) this.#acceptedRequest = "releaseTrade";
  }

  async cancel(user = seller): Promise<void> {
    this.#mayBeCanceled ||= user === seller;
    await this.#users.ask(user, "cancelTrade", "cancels the trade", this.#handle);
    if (user === seller) this.#acceptedRequest = "cancelTrade";
  }

  /** Creates an invoice for the payout. By default, it is for what the buyer is due, and costs no fee. */
  async createPayout(terms: InvoiceTerms & { readonly sats?: number } = {}): Promise<Payout> {
    const { sats = this.payoutSats, routingFeeSats = 0, ...rest } = terms;
    const { invoice, paymentHash: hash } = await this.#counterparty.createInvoice({
      payee: "alice",
      amountMsat: Math.round(1000 * sats),
      routingFeeMsat: 1000 * routingFeeSats,
      ...rest,
    });
    this.#payouts.push({ invoice, hash, routingFeeSats, user: buyer });
    return { invoice, hash };
  }

  /** Gives an invoice for the payout. One of another trade stays in that trade's books. */
  async claim({ invoice }: Payout, user = buyer): Promise<void> {
    for (const entry of this.#payouts) if (entry.invoice === invoice) entry.user = user;
    await this.#users.ask(
      user,
      "claimTrade",
      "gives an invoice for the payout",
      this.#handle,
      invoice,
    );
  }

  readStatus(): Promise<TradeStatus> {
    return this.#users.getRequests(seller).tradeStatus(this.#handle);
  }

  async readHold(): Promise<Hold> {
    const { lab } = this.#users.context;
    const invoice = await callNode<NodeInvoice>(lab, "lnd", `/v1/invoice/${this.hash}`).catch(
      (error): NodeInvoice => {
        // lnd may be set to delete an invoice as it is canceled.
        if (error.grpcCode !== notFound) throw error;
        return { state: "CANCELED", htlcs: [] };
      },
    );
    const stage = stages[invoice.state] ?? "unpaid";
    const collected = invoice.htlcs.filter(({ state }) => state === "SETTLED");
    return {
      stage: stage === "held" && invoice.preimage_released ? "released" : stage,
      collectedSats: sum(collected.map(({ amt_msat }) => Number(amt_msat))) / 1000,
    };
  }

  /** Asks the payee which of the invoices for the payout have been paid, and with how much. */
  readPayouts(): Promise<Movement[]> {
    const { lab } = this.#users.context;
    const read = async ({
      invoice,
      hash,
      user,
      routingFeeSats,
    }: PayoutEntry): Promise<Movement> => {
      const { state, satoshis } = await this.#counterparty.lookupInvoice(invoice);
      const payout = { kind: "withdrawal", payers: [user], routingFeeSats } as const;
      if (state !== "settled") return { ...payout, state: "void", sats: satoshis ?? 0 };
      const readPaidSats = async () =>
        (await callNode<{ amt_paid_msat: number }>(lab, "alice", `/v1/invoice/${hash}`))
          .amt_paid_msat / 1000;
      return { ...payout, state: "done", sats: satoshis ?? (await readPaidSats()) };
    };
    return Promise.all(this.#payouts.map(read));
  }

  /** Whether the app has left this trade, or a later one of its users, for a person to check. */
  async isUnderReview(): Promise<boolean> {
    return (await this.#readReviewSats()) > this.#earlierReviewSats;
  }

  /** Lists what is wrong. The app may leave the trade to a person after a fault, or a payment that was lost. */
  async check(isAfterFault: boolean): Promise<{ problems: Problem[]; isUnderReview: boolean }> {
    // In this order, a payout that the node has collected the money for never looks like a loss.
    const payouts = await this.readPayouts();
    const hold = await this.readHold();
    const isLost = hold.stage === "canceled" && this.#isReleaseRequested;
    const isUnderReview =
      (isAfterFault || this.#wasInterrupted || isLost) && (await this.isUnderReview());
    const problems = checkTrade({
      ...hold,
      payouts,
      status: await this.readStatus(),
      payoutSats: this.payoutSats,
      isReleaseRequested: this.#isReleaseRequested,
      mustKeepPayment: this.#isPaid && !this.#mayBeCanceled && !isAfterFault,
      acceptedRequest: this.#acceptedRequest,
      isUnderReview,
    });
    return { problems, isUnderReview };
  }

  /** Cancels the invoices for the payout, so that a late payment cannot hit a later run. */
  async cancelUnpaid(): Promise<void> {
    for (const { invoice } of this.#payouts)
      await mayFail(this.#counterparty.cancelInvoice(invoice));
  }

  async #readReviewSats(): Promise<number> {
    const amounts = [seller, buyer].map((user) => this.#users.getRequests(user).underReview());
    return sum(await Promise.all(amounts));
  }

  get #counterparty() {
    return this.#users.context.lab.counterparty;
  }
}
