import { formatSeconds } from "@leaderlab/clock";
import { listDone } from "../books/movement.ts";
import { round, sum } from "../books/outcomes.ts";
import { AdapterError } from "../model/adapter.ts";
import type { AppUser } from "../model/operations.ts";
import { nameProblem, type Problem, ProblemError } from "../model/problem.ts";
import { otherPayments } from "../model/settings.ts";
import { Accounts } from "./accounts.ts";
import { type Context, logOnce } from "./context.ts";
import { type HeldPayment, type Release, startHeldPayment } from "./held-payment.ts";
import { awaitAll, awaitEnd, mayFail } from "./real-time.ts";
import type { Traffic } from "./traffic.ts";

interface Withdrawal {
  readonly user: number;
  readonly sats: number;
  readonly release: Release;
  /** Whether it ends during a fault, and not after it. */
  readonly isEarly: boolean;
}

/** An app that can have only some of them pending at once gets the first ones. */
const withdrawals: readonly Withdrawal[] = [
  { user: 0, sats: 1000, release: "cancelInvoice", isEarly: true },
  { user: 1, sats: 1100, release: "settleInvoice", isEarly: false },
  { user: 0, sats: 1200, release: "settleInvoice", isEarly: true },
  { user: 1, sats: 1300, release: "cancelInvoice", isEarly: false },
];
const names = ["the third user", "the fourth user"];
const initialSats = 10_000;
/** With less than this, a user may not be able to afford two withdrawals and their fee reserves. */
const minSats = 3500;
/** How long the app may take to send one of the payments, or to answer one of the requests. */
const requestTimeoutMs = 3000;
const heldFlows = ["held withdrawal that succeeds", "held withdrawal that fails"];
/** A failure that is known in one of these flows would show in the other payments too. */
const similarFlows = ["deposit", "withdrawal", ...heldFlows];

interface Pending extends Withdrawal {
  readonly payment: HeldPayment;
}

/** Two more users, who each have withdrawals pending while a flow runs or a fault lasts. */
export class OtherPayments {
  readonly #context: Context;
  readonly #traffic: Traffic;
  /** One for each user. They are reused for as long as their books are right. */
  #accounts: Accounts[] = [];
  /** Their balances at the last check that has passed. Undefined if they have paid since. */
  #balances: readonly number[] | undefined;
  /** What the node has gained through earlier users. */
  #retiredSats = 0;
  #pending: Pending[] = [];
  /** The overdrafts that `#overspend` has found, by user. */
  readonly #overdrafts = new WeakMap<Accounts, Problem>();
  #ending: Promise<unknown> = Promise.resolve();
  /** The kind of fault that the payments were started for. */
  #fault = "none";
  #failed: Accounts | undefined;

  constructor(context: Context, traffic: Traffic) {
    this.#context = context;
    this.#traffic = traffic;
  }

  /** What the node has gained through these users, as of the last `end`. */
  get gainSats(): number {
    return this.#retiredSats + sum(this.#accounts.map(getGainSats));
  }

  /** The users, while they have withdrawals under way. */
  get users(): readonly AppUser[] {
    return this.#balances ? [] : this.#accounts.flatMap(({ users }) => users.list);
  }

  /** The user whose books were wrong at the last check. */
  get failed(): Accounts | undefined {
    return this.#failed;
  }

  /** Starts the withdrawals, unless they would only repeat a failure. `fault` is a kind, or `none`. */
  async begin(fault: string): Promise<void> {
    await this.dropUnchecked();
    // An outage is a longer kill.
    this.#fault = fault === "outage" ? "kill" : fault;
    if (this.#isOff()) return;
    const { seen } = this.#context;
    const isSpent = this.#balances?.some((sats) => sats < minSats);
    if (isSpent) await this.#retire();
    this.#balances = undefined;
    if (this.#accounts.length === 0) await awaitAll(names.map((name) => this.#addUser(name)));
    seen.otherPayments ??= await this.#findCapacity();
    const possible = withdrawals.filter((_, index) => seen.otherPayments?.includes(index));
    // Without a fault, it makes no difference when a withdrawal ends.
    const chosen = fault === "none" ? possible.slice(0, names.length) : possible;
    await awaitAll(chosen.map((each) => this.#start(each)));
  }

  /** Ends some withdrawals now, and the others once the fault is `over`. */
  endDuring(over: Promise<unknown>): void {
    const pending = this.#pending.splice(0);
    if (pending.length === 0) return;
    const late = pending.filter(({ isEarly }) => !isEarly);
    this.#ending = mayFail(
      Promise.all([
        this.#release(pending.filter(({ isEarly }) => isEarly)),
        mayFail(over.then(() => this.#overspend(late))).then(() => this.#release(late)),
      ]),
    );
  }

  /** Ends every withdrawal. */
  async end(): Promise<void> {
    this.#failed = undefined;
    await this.#ending;
    const pending = this.#pending.splice(0);
    if (pending.length > 0) await this.#traffic.ask(this.users);
    await this.#release(pending);
    const requests = Promise.all(pending.map(({ payment }) => payment.request));
    await awaitEnd(requestTimeoutMs, requests, this.#context.app.signal);
    for (const accounts of this.#accounts) await accounts.refresh();
  }

  /** Throws unless the users' books are right. The app may have given up waiting, so it may leave a review. */
  async check(flow: string): Promise<void> {
    if (this.#accounts.length === 0) return;
    const { known } = this.#context;
    // The amount differs with the number of withdrawals, so the code alone is enough.
    const isKnown = (problem: Problem) =>
      known.accepts(otherPayments, nameProblem(problem)) ||
      known.hasCodeOf([otherPayments, flow, ...similarFlows], problem);
    const balances: number[] = [];
    this.#balances = undefined;
    for (const accounts of this.#accounts) {
      const books = await accounts.readStatement(getGainSats(accounts), true);
      const problems = [...books.problems, this.#overdrafts.get(accounts) ?? []].flat();
      this.#failed = accounts;
      for (const problem of problems) if (!isKnown(problem)) known.report(otherPayments, problem);
      this.#failed = undefined;
      // A known failure would add up from run to run, so its user counts as having nothing left.
      balances.push(problems.length > 0 || books.needsReview ? 0 : sum(books.balances));
    }
    this.#balances = balances;
  }

  /** Drops the users unless they have passed a check, or have withdrawals pending for the next run. */
  async dropUnchecked(): Promise<void> {
    if (this.#balances || this.#pending.length > 0) return;
    this.noteFailure();
    await this.#retire();
  }

  /** Turns the payments off for the current kind of fault, if their last check has failed. */
  noteFailure(): void {
    if (this.#failed) this.#context.seen.otherPaymentsFailedAt.add(this.#fault);
  }

  /** Says once why the payments are off, unless the user has asked for that. */
  #isOff(): boolean {
    const { settings, seen } = this.#context;
    if (settings.skip.includes(otherPayments) || seen.otherPayments?.length === 0) return true;
    const reason = this.#findReasonToOmit();
    if (reason !== undefined) logOnce(this.#context, reason);
    return reason !== undefined;
  }

  #findReasonToOmit(): string | undefined {
    const { settings, known, seen } = this.#context;
    const everywhere = `From now on, no flow has ${otherPayments}, because`;
    const skipped = heldFlows.find((flow) => settings.skip.includes(flow));
    if (skipped) return `${everywhere} they are like "${skipped}", which is in settings.skip.`;
    if (seen.otherPaymentsFailedAt.has("none")) return `${everywhere} they have failed.`;
    const hasFailed = (kind: string) =>
      seen.otherPaymentsFailedAt.has(kind) || known.hasFault(kind);
    if (hasFailed("stall")) return `${everywhere} they stay pending, and "stall" is a failure.`;
    if (!hasFailed(this.#fault)) return undefined;
    return `From now on, "${this.#fault}" meets no ${otherPayments}, because it is a failure already.`;
  }

  async #addUser(name: string): Promise<void> {
    const accounts = await Accounts.open(this.#context, [name]);
    this.#accounts.push(accounts);
    try {
      await accounts.invoices.pay(await accounts.getUser(0).deposit(initialSats));
    } catch (error) {
      throw error instanceof AdapterError
        ? error
        : new ProblemError(accounts.users.log.toProblem(error));
    }
  }

  async #retire(): Promise<void> {
    await this.end();
    for (const accounts of this.#accounts) {
      await accounts.cancelInvoices();
      await accounts.refresh();
    }
    this.#retiredSats = this.gainSats;
    this.#accounts = [];
  }

  /** Returns whether the payment has arrived. */
  async #start(withdrawal: Withdrawal): Promise<boolean> {
    const accounts = this.#accounts[withdrawal.user] as Accounts;
    const payment = await this.#withdraw(accounts, withdrawal.sats);
    this.#pending.push({ ...withdrawal, payment });
    // If it were sent later, it could pass for the flow's own payment.
    if (!payment.hasArrived) await mayFail(payment.release("cancelInvoice"));
    return payment.hasArrived;
  }

  async #withdraw(accounts: Accounts, sats: number): Promise<HeldPayment> {
    const invoice = await accounts.invoices.create(sats, { outcome: "hold", routingFeeSats: 0 });
    const arrival = { timeoutMs: requestTimeoutMs };
    return startHeldPayment(this.#context, accounts.getUser(0), invoice, arrival);
  }

  async #release(pending: readonly Pending[]): Promise<void> {
    await Promise.allSettled(pending.map(({ payment, release }) => payment.release(release)));
  }

  /** Finds out which withdrawals the app sends at once, while it still has room for one of the flow's. */
  async #findCapacity(): Promise<number[]> {
    const { settings } = this.#context;
    const standIn = {
      user: names.length,
      sats: 1000,
      release: "cancelInvoice",
      isEarly: false,
    } as const;
    await this.#addUser("the fifth user");
    const indexes: number[] = [];
    for (const [index, each] of [...withdrawals, standIn].entries())
      if (await this.#start({ ...each, release: "cancelInvoice" })) indexes.push(index);
    await this.end();
    // The last one that has arrived is either the stand-in, or takes the place that the flow needs.
    indexes.pop();
    if (indexes.length < withdrawals.length) {
      settings.log(
        `Your app did not send each of several withdrawals within ${formatSeconds(requestTimeoutMs)}, so a fault meets only ${indexes.length} of the ${withdrawals.length} ${otherPayments}.`,
      );
    }
    return indexes;
  }

  /** Tries to spend funds that a pending withdrawal has reserved, in case a crash lost the reservation. */
  async #overspend(late: readonly Pending[]): Promise<void> {
    const accounts = this.#accounts[late[0]?.user ?? -1];
    const reserved = late.find(
      ({ release, payment }) => release === "settleInvoice" && payment.hasArrived,
    );
    if (this.#fault !== "crash" || accounts === undefined || reserved === undefined) return;
    const sats = Math.floor(getGainSats(accounts)) - reserved.sats + 1;
    // It never succeeds, because a sweep would take it for a second payment of the flow.
    const payment = await this.#withdraw(accounts, sats);
    await payment.release("cancelInvoice");
    if (!payment.hasArrived) return;
    const facts = `your app sent ${sats} sat for ${accounts.users.names[0]}, who had at most ${sats - 1} besides a pending withdrawal`;
    this.#overdrafts.set(accounts, { code: "OVERDRAWN", facts });
  }
}

/** These payments cost no routing fee, so the node's gain follows from the invoices. */
function getGainSats({ movements }: Accounts): number {
  const total = (kind: "deposit" | "withdrawal") =>
    sum(listDone(movements, kind).map(({ sats }) => sats));
  return round(total("deposit") - total("withdrawal"));
}
