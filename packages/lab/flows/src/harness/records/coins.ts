import { pluralize } from "@leaderlab/text";
import type { Movement } from "../../books/movement.ts";
import { sum } from "../../books/outcomes.ts";
import { type Problem, ProblemError, toStepError } from "../../model/problem.ts";
import { callNode } from "../flow-lab.ts";
import { eventually } from "../real-time.ts";
import type { Records } from "./records.ts";
import type { Users } from "./users.ts";

/** A transaction, as the REST API of the app's node lists it. */
interface WalletTransaction {
  readonly tx_hash: string;
  readonly num_confirmations: number;
  readonly total_fees: string;
  readonly output_details: readonly { readonly address: string; readonly amount: string }[];
  readonly previous_outpoints: readonly { readonly is_our_output: boolean }[];
}

interface Request {
  readonly user: number;
  readonly sats: number;
  isAccepted: boolean;
}

/** An address, and what to pay to it. */
export type Output = readonly [address: string, sats: number];

/** The on-chain deposits and withdrawals of some users. Their state is read from the node's wallet. */
export class Coins implements Records {
  readonly #users: Users;
  /** The user of each deposit address. */
  readonly #owners = new Map<string, number>();
  /** The withdrawals that were requested to each address. */
  readonly #requests = new Map<string, Request[]>();
  /** The node's sends for which blocks have been mined. */
  readonly #mined = new Set<string>();
  #startHeight: number | undefined;
  #transactions: readonly WalletTransaction[] = [];

  constructor(users: Users) {
    this.#users = users;
  }

  /** How many confirmations the app waits for. */
  get confirmations(): number {
    return this.#users.context.settings.confirmations ?? 1;
  }

  get movements(): Movement[] {
    const deposits = this.#listDeposits().map(({ sats, payee, confirmations }): Movement => {
      const state = confirmations >= this.confirmations ? "done" : "void";
      return { kind: "deposit", state, sats, payers: [], payee, isOnChain: true };
    });
    return [...deposits, ...this.#requests.keys().flatMap((to) => this.#listWithdrawals(to))];
  }

  /** The node has gained a deposit with its first confirmation. */
  get unowedSats(): number {
    const isImmature = (count: number) => count > 0 && count < this.confirmations;
    return sum(
      this.#listDeposits().map((each) => (isImmature(each.confirmations) ? each.sats : 0)),
    );
  }

  get problems(): Problem[] {
    return [...this.#requests].flatMap(([address, requests]) => {
      const requestedSats = sum(requests.map(({ sats }) => Math.max(0, sats)));
      const paidSats = sum(this.#listPayments(address).map(({ sats }) => sats));
      const facts = `the node has sent ${paidSats} sat for withdrawals of ${requestedSats}`;
      return paidSats > requestedSats ? { code: "PAID_TOO_MUCH", facts } : [];
    });
  }

  /** Asks the app for a user's deposit address. */
  async requestAddress(user: number): Promise<string> {
    const { names, context } = this.#users;
    this.#startHeight ??= context.lab.status().height ?? 0;
    const address = await this.#users.ask(user, "depositAddress", "asks for a deposit address");
    const owner = this.#owners.get(address) ?? user;
    const facts = `${names[owner]} and ${names[user]} have got the same deposit address`;
    if (owner !== user) throw new ProblemError({ code: "WRONG_USER", facts });
    this.#owners.set(address, user);
    return address;
  }

  /** Creates an address of another wallet. */
  async createAddress(): Promise<string> {
    const { lab } = this.#users.context;
    return (await callNode<{ address: string }>(lab, "bob", "/v1/newaddress")).address;
  }

  /** Lets a customer broadcast one transaction with these outputs, and returns its ID. */
  async broadcast([address, sats]: Output, ...more: Output[]): Promise<string> {
    const payments = [[address, sats], ...more].map(
      ([to, amount]) => `${amount} sat to ${this.#describe(String(to))}`,
    );
    const outputs = more.map(([to, satoshis]) => ({ to, satoshis }));
    const { txid } = await this.#users.log.take(
      "fund",
      `a customer sends ${payments.join(", ")}`,
      () => this.#counterparty.fund(address, sats, { confirmed: false, outputs }),
    );
    return txid;
  }

  /** Mines blocks, by default as many as the app waits for, without the transactions in `exclude`. */
  async mine(blocks = this.confirmations, exclude: readonly string[] = []): Promise<void> {
    if (blocks === 0) return;
    const text = `the miners add ${pluralize(blocks, "block")}${exclude.length > 0 ? ", without the first user's transaction" : ""}`;
    await this.#users.log.take("mine", text, () => this.#counterparty.mine(blocks, { exclude }));
  }

  /** Broadcasts a deposit, calls `confirm`, and waits until the user's balance has changed. Returns the address. */
  async deposit(user: number, sats: number, confirm = () => this.mine()): Promise<string> {
    const address = await this.requestAddress(user);
    const beforeSats = await this.#users.getRequests(user).balance();
    await this.broadcast([address, sats]);
    await confirm();
    const deposit = { kind: "deposit", state: "done", sats, isOnChain: true } as const;
    await this.#users.awaitCredit({ ...deposit, payers: [], payee: user }, beforeSats);
    return address;
  }

  async withdraw(user: number, address: string, sats: number): Promise<void> {
    this.#startHeight ??= this.#users.context.lab.status().height ?? 0;
    const request = { user, sats, isAccepted: false };
    this.#requests.set(address, [...(this.#requests.get(address) ?? []), request]);
    const text = `withdraws ${sats} sat to ${this.#describe(address)}`;
    await this.#users.ask(user, "withdrawOnChain", text, address, sats);
    request.isAccepted = true;
  }

  /** Waits until the node has sent coins to an address, and returns the IDs of those transactions. */
  awaitSend(address: string, timeoutMs: number): Promise<string[]> {
    const requireSend = async () => {
      await this.#read();
      const txids = this.#listSends(address).map(({ tx_hash }) => tx_hash);
      if (txids.length > 0) return txids;
      throw toStepError("withdrawOnChain", "withdrawOnChain has returned, but nothing was sent");
    };
    return eventually(requireSend, timeoutMs, this.#users.context.app.signal);
  }

  /** Also confirms the node's sends, because the app may keep a reserve until then. */
  async refresh(): Promise<void> {
    if (this.#startHeight === undefined) return;
    await this.#read();
    const fresh = [...this.#requests.keys()]
      .flatMap((address) => this.#listSends(address))
      .filter(
        (each) => each.num_confirmations < this.confirmations && !this.#mined.has(each.tx_hash),
      );
    if (fresh.length === 0) return;
    await this.mine();
    for (const { tx_hash } of fresh) this.#mined.add(tx_hash);
    await this.#read();
  }

  get #counterparty() {
    return this.#users.context.lab.counterparty;
  }

  async #read(): Promise<void> {
    const path = `/v1/transactions?start_height=${this.#startHeight}&end_height=-1`;
    type Reply = { transactions: WalletTransaction[] };
    this.#transactions = (await callNode<Reply>(this.#users.context.lab, "lnd", path)).transactions;
  }

  #listDeposits() {
    return this.#transactions.flatMap(({ output_details, num_confirmations: confirmations }) =>
      output_details.flatMap(({ address, amount }) => {
        const payee = this.#owners.get(address);
        return payee === undefined ? [] : { sats: Number(amount), payee, confirmations };
      }),
    );
  }

  #listSends(address: string): WalletTransaction[] {
    return this.#transactions.filter(
      ({ previous_outpoints, output_details }) =>
        previous_outpoints.some(({ is_our_output }) => is_our_output) &&
        output_details.some((output) => output.address === address),
    );
  }

  /** Lists the confirmed outputs that the node has paid to an address. Those of a batch share its fee. */
  #listPayments(to: string) {
    const confirmed = this.#listSends(to).filter(({ num_confirmations }) => num_confirmations > 0);
    return confirmed.flatMap(({ output_details, total_fees }) => {
      const batch = output_details.filter(({ address }) => this.#requests.has(address));
      const routingFeeSats = Number(total_fees) / batch.length;
      return batch.flatMap(({ address, amount }) =>
        address === to ? { sats: Number(amount), routingFeeSats } : [],
      );
    });
  }

  #listWithdrawals(address: string): Movement[] {
    const requests = this.#requests.get(address) ?? [];
    const common = { payers: requests.map(({ user }) => user), isOnChain: true };
    const payments = this.#listPayments(address);
    if (payments.length > 0)
      return payments.map((each) => ({ kind: "withdrawal", state: "done", ...each, ...common }));
    // The app may pay one of its own addresses in its books.
    const payee = this.#owners.get(address);
    return requests.map(({ sats, isAccepted }) =>
      payee === undefined
        ? { kind: "withdrawal", state: "void", sats, isReportedPaid: isAccepted, ...common }
        : { kind: "transfer", state: isAccepted ? "done" : "undecided", sats, payee, ...common },
    );
  }

  #describe(address: string): string {
    const owner = this.#owners.get(address);
    return owner === undefined ? "another wallet" : `${this.#users.names[owner]}'s address`;
  }
}
