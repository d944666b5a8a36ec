import { type Books, describeBalance, resolveReviews } from "../books/check-books.ts";
import { type InvoiceEntry, round } from "../books/outcomes.ts";
import type { AppUser, CheckedUser, StandardRequests } from "../model/adapter.ts";
import type { InvoiceTerms } from "../model/flow.ts";
import { ProblemError } from "../model/problem.ts";
import type { Context } from "./context.ts";
import { defaultRoutingFeeSats } from "./flow-lab.ts";
import { eventually, mayFail } from "./real-time.ts";
import { StepLog } from "./step-log.ts";

/** How long an app may take to credit a deposit, unless the user has set a patience. */
const creditTimeoutMs = 20_000;

/** With the payee `lnd`, the app's node issues the invoice for another app. */
export type ForeignTerms = InvoiceTerms & { readonly payee?: "lnd" };

/** Some users of the app, with a record of the invoices that they have issued and paid. */
export class Accounts {
  readonly names: readonly string[];
  readonly users: readonly AppUser[];
  readonly invoices = new Map<string, InvoiceEntry>();
  readonly log = new StepLog();
  readonly #context: Context;

  private constructor(context: Context, names: readonly string[], users: readonly AppUser[]) {
    this.#context = context;
    this.names = names;
    this.users = users;
  }

  /** Creates a user for each name, such as "the first user". */
  static async open(context: Context, names: readonly string[]): Promise<Accounts> {
    const users: AppUser[] = [];
    for (const _ of names) users.push(await context.app.createUser());
    return new Accounts(context, names, users);
  }

  /** Returns a user whose deposits and withdrawals are recorded. */
  getUser(index: number): CheckedUser {
    const { requests } = this.users[index] as AppUser;
    const name = this.names[index];
    const recorded: Pick<StandardRequests, "deposit" | "withdraw"> = {
      deposit: (sats, terms) =>
        this.log.take("deposit", `${name} asks to deposit ${describeSats(sats)}`, async () =>
          this.record(await requests.deposit(sats, terms), { sats, owner: index }),
        ),
      withdraw: async (invoice, terms) => {
        const entry = this.#getEntry(invoice);
        if (!entry.isReportedPaid) entry.payers.push(index);
        const text = `${name} withdraws ${terms?.sats ?? entry.sats} sat to ${this.#describe(entry)}`;
        entry.sats ||= Math.max(0, terms?.sats ?? 0);
        await this.log.take("withdraw", text, () => requests.withdraw(invoice, terms));
        entry.isReportedPaid = true;
      },
    };
    return { ...requests, ...recorded } as CheckedUser;
  }

  record(invoice: string, entry: Omit<InvoiceEntry, "payers" | "receivedSats">): string {
    this.invoices.set(invoice, { payers: [], receivedSats: 0, ...entry });
    return invoice;
  }

  /** Creates a foreign invoice. */
  async createInvoice(sats: number, { routingFeeSats, ...terms }: ForeignTerms = {}) {
    // alice is the node's own peer, so nothing is added to the fee of a wallet behind her.
    const route =
      routingFeeSats === undefined
        ? { payee: "bob" }
        : { payee: "alice", routingFeeMsat: toMsat(routingFeeSats) };
    const { counterparty } = this.#context.lab;
    const options = { amountMsat: toMsat(sats), ...route, ...terms };
    const { invoice } = await counterparty.createInvoice(options);
    const isOtherApp = terms.payee === "lnd";
    routingFeeSats ??= isOtherApp ? 0 : defaultRoutingFeeSats;
    return this.record(invoice, { sats, routingFeeSats, isOtherApp });
  }

  /** Lets a customer pay an invoice. */
  async send(invoice: string, sats?: number): Promise<void> {
    const entry = this.#getEntry(invoice);
    const options = { amountMsat: sats === undefined ? undefined : toMsat(sats), wait: true };
    const text = `a customer pays ${sats ?? entry.sats} sat to ${this.#describe(entry)}`;
    const { counterparty } = this.#context.lab;
    const payment = await this.log.take("pay", text, () =>
      counterparty.pay(invoice, options).catch((error) => {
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
    const { counterparty } = this.#context.lab;
    const text = `a customer pays ${entry.sats} sat to ${this.#describe(entry)}, and gets the preimage`;
    await this.log.take("pay", text, () =>
      counterparty.pay(invoice, { wait: true, collect: false }),
    );
    return async (outcome) => {
      const { state, collectedSatoshis } = await this.log.take(
        "collectPayment",
        `the node collects ${outcome} of that payment`,
        () => counterparty.collectPayment(invoice, outcome),
      );
      entry.receivedSats = round(entry.receivedSats + collectedSatoshis);
      entry.isSpent = state === "canceled";
    };
  }

  /** Whether a deposit was collected only in part, which the app may leave to a person. */
  get hasPartialDeposit(): boolean {
    return this.invoices.values().some(({ isSpent, receivedSats }) => isSpent && receivedSats > 0);
  }

  /** Like `send`, and waits until the user's balance has changed. */
  async pay(invoice: string, sats?: number): Promise<void> {
    const { settings, app } = this.#context;
    const entry = this.#getEntry(invoice);
    const { owner = 0 } = entry;
    const { balance } = this.getUser(owner);
    const isFunded = [...this.invoices.values()].some(
      (each) => each.owner === owner && (each.receivedSats > 0 || each.payers.length > 0),
    );
    const beforeSats = isFunded ? await balance() : 0;
    await this.send(invoice, sats);
    const deposit = { sats: entry.receivedSats, routingFeeSats: 0, isTransfer: false };
    const creditSats = deposit.sats - settings.fees.charge({ kind: "deposit", ...deposit });
    // The app may keep all of a tiny deposit as its fee.
    if (creditSats < 1 || (creditSats <= settings.fees.limitSats && creditSats < 1000)) return;
    const requireCredit = async () => {
      // An app that credits a deposit when its user asks must not do so for each request.
      const answers = await Promise.all([balance(), mayFail(balance())]);
      if (answers[0] !== beforeSats) return;
      const facts = describeBalance(this.names[owner], beforeSats, round(beforeSats + creditSats));
      throw new ProblemError({ code: "NOT_CREDITED", facts });
    };
    await eventually(requireCredit, settings.patienceMs ?? creditTimeoutMs, app.signal);
  }

  /** Looks up which foreign invoices and interrupted deposits have been settled. */
  async lookUpInvoices(): Promise<void> {
    const { counterparty } = this.#context.lab;
    const isSettled = async (invoice: string) =>
      (await counterparty.lookupInvoice(invoice)).state === "settled";
    for (const [invoice, entry] of this.#listUnpaid()) entry.isSettled = await isSettled(invoice);
    for (const [invoice, entry] of this.invoices) {
      const sats = entry.interruptedSats;
      if (sats === undefined || !(await isSettled(invoice))) continue;
      entry.receivedSats = sats;
      entry.interruptedSats = undefined;
    }
  }

  /** Cancels the foreign invoices, so that a payment that a failure has left behind cannot hit a later run. */
  async cancelInvoices(): Promise<void> {
    for (const [invoice, { isOtherApp }] of this.#listUnpaid()) {
      if (!isOtherApp) await mayFail(this.#context.lab.counterparty.cancelInvoice(invoice));
    }
  }

  /** Asks the app for the balances. With `allowsReview`, they include the funds that are under review. */
  async readBooks(nodeGainSats: number, allowsReview: boolean) {
    const answers = await Promise.all(
      this.users.map(({ requests }) =>
        Promise.all([requests.balance(), allowsReview ? requests.underReview() : 0]),
      ),
    );
    const books: Books = {
      names: this.names,
      invoices: [...this.invoices.values()],
      balances: answers.map(([sats]) => sats),
      nodeGainSats,
      fees: this.#context.settings.fees,
    };
    const reviewSats = answers.map(([, sats]) => sats);
    const needsReview = reviewSats.some((sats) => sats > 0);
    return { ...books, balances: resolveReviews(books, reviewSats), needsReview };
  }

  #listUnpaid() {
    return [...this.invoices].filter(
      ([, { owner, isForged, isSettled }]) => owner === undefined && !isForged && !isSettled,
    );
  }

  #describe({ owner, isOtherApp, routingFeeSats }: InvoiceEntry): string {
    if (owner !== undefined) return `${this.names[owner]}'s invoice`;
    if (isOtherApp) return "another app's invoice";
    return `another node${routingFeeSats ? `, for a routing fee of ${routingFeeSats}` : ""}`;
  }

  #getEntry(invoice: string): InvoiceEntry {
    const entry = this.invoices.get(invoice);
    if (entry !== undefined) return entry;
    throw new TypeError(
      "The flow used an unknown invoice. Pass one that its createInvoice or deposit has returned, and await that call.",
    );
  }
}

const toMsat = (sats: number) => Math.round(1000 * sats);
const describeSats = (sats: number) => (sats === 0 ? "any amount" : `${sats} sat`);
