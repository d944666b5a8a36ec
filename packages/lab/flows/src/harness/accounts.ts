import { type Books, checkBooks, resolveReviews } from "../books/check-books.ts";
import type { Movement } from "../books/movement.ts";
import { sum } from "../books/outcomes.ts";
import type { CheckedUser } from "../model/operations.ts";
import type { Problem } from "../model/problem.ts";
import type { Context } from "./context.ts";
import { Coins } from "./records/coins.ts";
import { Invoices } from "./records/invoices.ts";
import { Links } from "./records/links.ts";
import type { Records } from "./records/records.ts";
import { Trade } from "./records/trade.ts";
import { Transfers } from "./records/transfers.ts";
import { Users } from "./records/users.ts";

/** The users' balances at one moment, and what is wrong with their books. */
export interface Statement extends Pick<Books, "balances"> {
  readonly problems: readonly Problem[];
  /** Whether the app has left funds for a person to check. The balances include those. */
  readonly needsReview: boolean;
}

/** Some users of the app, with a record of the money that they have moved. */
export class Accounts {
  readonly users: Users;
  readonly invoices: Invoices;
  readonly transfers: Transfers;
  readonly links: Links;
  readonly coins: Coins;
  readonly #records: readonly Records[];
  readonly #trades: Trade[] = [];
  /** An escrow's users need not have balances, so only their trades are judged. */
  readonly #isEscrow: boolean;

  private constructor(users: Users, isEscrow: boolean) {
    this.users = users;
    this.invoices = new Invoices(users);
    this.transfers = new Transfers(users);
    this.links = new Links(users, this.invoices);
    this.coins = new Coins(users);
    this.#records = [this.invoices, this.transfers, this.links, this.coins];
    this.#isEscrow = isEscrow;
  }

  /** Creates a user for each name, such as "the first user". */
  static async open(context: Context, names: readonly string[], isEscrow = false) {
    const users = new Users(context);
    for (const name of names) await users.add(name);
    return new Accounts(users, isEscrow);
  }

  get movements(): Movement[] {
    return this.#records.flatMap(({ movements }) => movements);
  }

  /** Returns a user whose deposits and withdrawals are recorded. */
  getUser(index: number): CheckedUser {
    return { ...this.users.getRequests(index), ...this.invoices.getRequests(index) } as CheckedUser;
  }

  async openTrade(sats: number): Promise<Trade> {
    const trade = await Trade.open(this.users, sats);
    this.#trades.push(trade);
    return trade;
  }

  /** Returns a request that can repair nothing, because its trade has ended or its user is new. */
  async createPing(): Promise<() => Promise<unknown>> {
    const [trade] = this.#trades;
    if (trade) return () => trade.readStatus();
    return (await this.users.context.app.createUser()).requests.balance;
  }

  /** Refreshes the state of the recorded invoices and transactions from the lab. */
  async refresh(): Promise<void> {
    for (const records of this.#records) await records.refresh?.();
  }

  /** Cancels the foreign invoices, so that a payment that a failure has left behind cannot hit a later run. */
  async cancelInvoices(): Promise<void> {
    for (const each of [this.invoices, ...this.#trades]) await each.cancelUnpaid();
  }

  /** Asks the app for its books, and judges them. With `allowsReview`, it may leave funds under review. */
  async readStatement(nodeGainSats: number, allowsReview: boolean): Promise<Statement> {
    if (!this.#isEscrow) return this.#readBalances(nodeGainSats, allowsReview);
    const results = await Promise.all(this.#trades.map((trade) => trade.check(allowsReview)));
    return {
      balances: [],
      problems: results.flatMap(({ problems }) => problems),
      needsReview: results.some(({ isUnderReview }) => isUnderReview),
    };
  }

  async #readBalances(nodeGainSats: number, allowsReview: boolean): Promise<Statement> {
    const { names, context } = this.users;
    const answers = await Promise.all(
      names.map((_, user) => {
        const { balance, underReview } = this.users.getRequests(user);
        return Promise.all([balance(), allowsReview ? underReview() : 0]);
      }),
    );
    const books: Books = {
      names,
      movements: this.movements,
      balances: answers.map(([sats]) => sats),
      nodeGainSats: nodeGainSats - sum(this.#records.map(({ unowedSats = 0 }) => unowedSats)),
      fees: context.settings.fees,
    };
    const reviewSats = answers.map(([, sats]) => sats);
    const balances = resolveReviews(books, reviewSats);
    const others = this.#records.flatMap(({ problems = [] }) => problems);
    return {
      balances,
      problems: [...checkBooks({ ...books, balances }), ...others],
      needsReview: reviewSats.some((sats) => sats > 0),
    };
  }
}
