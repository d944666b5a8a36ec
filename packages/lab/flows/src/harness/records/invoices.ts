import type { Movement } from "../../books/movement.ts";
import { round, sum } from "../../books/outcomes.ts";
import type { InvoiceTerms } from "../../model/flow.ts";
import type { Requests } from "../../model/operations.ts";
import { defaultRoutingFeeSats } from "../flow-lab.ts";
import { mayFail } from "../real-time.ts";
import type { Records } from "./records.ts";
import type { Users } from "./users.ts";

/** With the payee `lnd`, the app's node issues the invoice for another app. */
export type ForeignTerms = InvoiceTerms & { readonly payee?: "lnd" };

/** The record of one invoice and its payments. */
interface InvoiceEntry {
  /** The amount that a payer owes, before fees. */
  sats: number;
  /** The user whose deposit it is. Undefined for a foreign invoice. */
  readonly owner?: number;
  /** The users who tried to pay it, until one was told that it had been paid. */
  readonly payers: number[];
  /** What customers have paid to it over Lightning. */
  receivedSats: number;
  /** The amount of a customer's payment that a fault has interrupted, until the invoice is settled. */
  interruptedSats?: number | undefined;
  /** What it costs the app's node to pay a foreign invoice. */
  readonly routingFeeSats?: number;
  isReportedPaid?: boolean;
  /** Whether a foreign invoice has really been paid. */
  isSettled?: boolean;
  /** Whether the app's node has issued it for another app, which owns what it receives. */
  readonly isOtherApp?: boolean;
  /** Whether it was canceled after its preimage was released, so that it must not be paid again. */
  isSpent?: boolean;
  /** Whether its payee does not exist. */
  readonly isForged?: boolean;
}

/** The invoices that some users have issued and paid. */
export class Invoices implements Records {
  readonly #entries = new Map<string, InvoiceEntry>();
  readonly #users: Users;

  constructor(users: Users) {
    this.#users = users;
  }

  get movements(): Movement[] {
    return [...this.#entries.values()].flatMap(toMovements);
  }

  get unowedSats(): number {
    const entries = [...this.#entries.values()];
    return sum(
      entries.map(({ isSettled, isOtherApp, sats }) => (isSettled && isOtherApp ? sats : 0)),
    );
  }

  /** Whether a deposit was collected only in part, which the app may leave to a person. */
  get hasPartialDeposit(): boolean {
    return this.#entries.values().some(({ isSpent, receivedSats }) => isSpent && receivedSats > 0);
  }

  /** Returns a user's `deposit` and `withdraw`, which are recorded. */
  getRequests(user: number): Pick<Requests, "deposit" | "withdraw"> {
    const users = this.#users;
    return {
      deposit: async (sats, terms) => {
        const text = `asks to deposit ${sats === 0 ? "any amount" : `${sats} sat`}`;
        const invoice = await users.ask(user, "deposit", text, sats, terms);
        return this.record(invoice, { sats, owner: user });
      },
      withdraw: async (invoice, terms) => {
        const entry = this.#getEntry(invoice);
        if (!entry.isReportedPaid) entry.payers.push(user);
        const text = `withdraws ${terms?.sats ?? entry.sats} sat to ${this.#describe(entry)}`;
        entry.sats ||= Math.max(0, terms?.sats ?? 0);
        await users.ask(user, "withdraw", text, invoice, terms);
        entry.isReportedPaid = true;
      },
    };
  }

  record(invoice: string, entry: Omit<InvoiceEntry, "payers" | "receivedSats">): string {
    this.#entries.set(invoice, { payers: [], receivedSats: 0, ...entry });
    return invoice;
  }

  /** Notes that a user bears the payment of an invoice, although that user has not sent it. */
  addPayer(invoice: string, user: number): void {
    this.#getEntry(invoice).payers.push(user);
  }

  isSettled(invoice: string): boolean {
    return this.#getEntry(invoice).isSettled === true;
  }

  /** Creates a foreign invoice. */
  async create(sats: number, { routingFeeSats, ...terms }: ForeignTerms = {}): Promise<string> {
    // alice is the node's own peer, so nothing is added to the fee of a wallet behind her.
    const route =
      routingFeeSats === undefined
        ? { payee: "bob" }
        : { payee: "alice", routingFeeMsat: toMsat(routingFeeSats) };
    const options = { amountMsat: toMsat(sats), ...route, ...terms };
    const { invoice } = await this.#counterparty.createInvoice(options);
    const isOtherApp = terms.payee === "lnd";
    routingFeeSats ??= isOtherApp ? 0 : defaultRoutingFeeSats;
    return this.record(invoice, { sats, routingFeeSats, isOtherApp });
  }

  /** Lets a customer pay an invoice. */
  async send(invoice: string, sats?: number): Promise<void> {
    const entry = this.#getEntry(invoice);
    const options = { amountMsat: sats === undefined ? undefined : toMsat(sats), wait: true };
    const text = `a customer pays ${sats ?? entry.sats} sat to ${this.#describe(entry)}`;
    const payment = await this.#users.log.take("pay", text, () =>
      this.#counterparty.pay(invoice, options).catch((error) => {
        if (error.isInterrupted && entry.receivedSats === 0)
          entry.interruptedSats = sats ?? entry.sats;
        throw error;
      }),
    );
    entry.interruptedSats = undefined;
    entry.receivedSats = round(entry.receivedSats + (sats ?? payment.satoshis));
  }

  /** Lets a customer pay an invoice, which stays released. Returns the function that ends the payment. */
  async sendReleased(
    invoice: string,
  ): Promise<(outcome: "all" | "part" | "none") => Promise<void>> {
    const entry = this.#getEntry(invoice);
    const { log } = this.#users;
    const text = `a customer pays ${entry.sats} sat to ${this.#describe(entry)}, and gets the preimage`;
    await log.take("pay", text, () =>
      this.#counterparty.pay(invoice, { wait: true, collect: false }),
    );
    return async (outcome) => {
      const { state, collectedSatoshis } = await log.take(
        "collectPayment",
        `the node collects ${outcome} of that payment`,
        () => this.#counterparty.collectPayment(invoice, outcome),
      );
      entry.receivedSats = round(entry.receivedSats + collectedSatoshis);
      entry.isSpent = state === "canceled";
    };
  }

  /** Like `send`, and waits until the user's balance has changed. */
  async pay(invoice: string, sats?: number): Promise<void> {
    const entry = this.#getEntry(invoice);
    const { owner = 0 } = entry;
    const isFunded = [...this.#entries.values()].some(
      (each) => each.owner === owner && (each.receivedSats > 0 || each.payers.length > 0),
    );
    const beforeSats = isFunded ? await this.#users.getRequests(owner).balance() : 0;
    await this.send(invoice, sats);
    await this.#users.awaitCredit(toDeposit(entry), beforeSats);
  }

  /** Looks up which foreign invoices and interrupted deposits have been settled. */
  async refresh(): Promise<void> {
    const isSettled = async (invoice: string) =>
      (await this.#counterparty.lookupInvoice(invoice)).state === "settled";
    for (const [invoice, entry] of this.#listUnpaid()) entry.isSettled = await isSettled(invoice);
    for (const [invoice, entry] of this.#entries) {
      const sats = entry.interruptedSats;
      if (sats === undefined || !(await isSettled(invoice))) continue;
      entry.receivedSats = sats;
      entry.interruptedSats = undefined;
    }
  }

  /** Cancels the foreign invoices, so that a payment that a failure has left behind cannot hit a later run. */
  async cancelUnpaid(): Promise<void> {
    for (const [invoice, { isOtherApp }] of this.#listUnpaid()) {
      if (!isOtherApp) await mayFail(this.#counterparty.cancelInvoice(invoice));
    }
  }

  get #counterparty() {
    return this.#users.context.lab.counterparty;
  }

  #listUnpaid() {
    return [...this.#entries].filter(
      ([, { owner, isForged, isSettled }]) => owner === undefined && !isForged && !isSettled,
    );
  }

  #describe({ owner, isOtherApp, routingFeeSats }: InvoiceEntry): string {
    if (owner !== undefined) return `${this.#users.names[owner]}'s invoice`;
    if (isOtherApp) return "another app's invoice";
    return `another node${routingFeeSats ? `, for a routing fee of ${routingFeeSats}` : ""}`;
  }

  #getEntry(invoice: string): InvoiceEntry {
    const entry = this.#entries.get(invoice);
    if (entry !== undefined) return entry;
    throw new TypeError(
      "The flow used an unknown invoice. Pass one that its createInvoice or deposit has returned, and await that call.",
    );
  }
}

const toMsat = (sats: number) => Math.round(1000 * sats);

function toDeposit({ sats, owner, receivedSats }: InvoiceEntry): Movement {
  const state = receivedSats > 0 ? "done" : "void";
  return {
    kind: "deposit",
    state,
    sats: receivedSats,
    requestedSats: sats,
    payers: [],
    payee: owner,
  };
}

/** An own invoice can be paid twice: by a customer over Lightning, and by a user in the app's books. */
function toMovements(entry: InvoiceEntry): Movement[] {
  const { sats, owner, payers, routingFeeSats, isReportedPaid } = entry;
  const deposits = owner === undefined ? [] : [toDeposit(entry)];
  if (payers.length === 0) return deposits;
  const payment = { sats, payers, isReportedPaid };
  if (owner === undefined) {
    const state = entry.isSettled ? "done" : "void";
    return [{ kind: "withdrawal", state, routingFeeSats, ...payment }];
  }
  const state = entry.isSpent ? "void" : isReportedPaid ? "done" : "undecided";
  return [...deposits, { kind: "transfer", state, payee: owner, ...payment }];
}
