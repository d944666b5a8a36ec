import { readGainedMsat, skipReleasedStage } from "@leaderlab/lab-core";
import { describeBalance } from "../books/check-books.ts";
import { listDone } from "../books/movement.ts";
import { round, sum } from "../books/outcomes.ts";
import { nameProblem, type Problem, ProblemError } from "../model/problem.ts";
import { defaultPatienceMs } from "../model/settings.ts";
import { Accounts } from "./accounts.ts";
import { type Context, logOnce } from "./context.ts";
import { getEntry } from "./entry.ts";
import { OtherPayments } from "./other-payments.ts";
import { awaitAll, eventually, mayFail } from "./real-time.ts";
import { findLock, getWithdrawal, listSuspects } from "./spendable.ts";
import { createSteps, type RunNotes, type StandardFlow, type Steps } from "./steps.ts";
import { Traffic } from "./traffic.ts";

/** What each of the two users starts with, if the flow funds that user. */
const initialSats = [10_000, 8000] as const;
/** On chain, the amounts are larger, because the fees are. */
export const onChainSats = 100_000;

/** A flow, with the name under which its failures are reported. */
export interface NamedFlow extends StandardFlow {
  readonly name: string;
}

/** The options of `Harness.setUp`. */
export interface SetUpOptions {
  /** Whether to start the other payments too. A sweep does so by itself, before each fault. */
  readonly hasOtherPayments: boolean;
  /** How long a fault may keep the app from answering. Default: 0. */
  readonly faultMs?: number;
}

/** One run of a flow, with two users of its own. */
interface Run {
  readonly flow: NamedFlow;
  readonly accounts: Accounts;
  readonly steps: Steps;
  /** What the node had gained when the run began, apart from the other payments. */
  readonly startSats: number;
  /** Set while the run's books are right. */
  verified?: Verified | undefined;
  /** Whether its users have withdrawn once more, to show that they still can. */
  hasWithdrawnAgain?: boolean;
}

interface Verified {
  readonly balances: readonly number[];
  readonly nodeGainSats: number;
  /** Whether the balances include funds that are under review. */
  readonly needsReview: boolean;
  readonly fault: string | undefined;
}

/** Runs flows on one lab and one installation of the app, and keeps the books of all their users. */
export class Harness {
  readonly context: Context;
  readonly others: OtherPayments;
  readonly #traffic: Traffic;
  /** The earlier runs, whose books must stay right. */
  #earlier: Run[] = [];
  #run: Run | undefined;

  constructor(context: Context) {
    this.context = context;
    this.#traffic = new Traffic(context.app);
    this.others = new OtherPayments(context, this.#traffic);
  }

  /** The users of the current run, once they exist. */
  get accounts(): Accounts | undefined {
    return this.#run?.accounts;
  }

  /** What the steps of the current run have found out. */
  get notes(): RunNotes {
    return this.#current.steps.notes;
  }

  /** Begins a run: creates its users, and funds them. */
  async setUp(flow: NamedFlow, { hasOtherPayments, faultMs = 0 }: SetUpOptions): Promise<void> {
    const { context, others } = this;
    await this.stopTraffic();
    await others.dropUnchecked();
    // A failure may have damaged any account, and must not be blamed on the next run too.
    this.#earlier = this.#run?.verified ? [...this.#earlier, this.#run] : [];
    this.#run = undefined;
    const startSats = this.#gainSats;
    const offers = await this.listOffers();
    const entry = getEntry(flow, context);
    const isEscrow = entry === "openTrade" || !offers.has("balance");
    const names = isEscrow ? ["the seller", "the buyer"] : ["the first user", "the second user"];
    const accounts = await Accounts.open(context, names, isEscrow);
    const requireRightBooks = () => this.eventually(() => this.#requireRightBooks());
    const deps = { context, accounts, traffic: this.#traffic, others, faultMs, requireRightBooks };
    const steps = createSteps(deps);
    this.#run = { flow, accounts, steps, startSats };
    if (isEscrow) return;
    const funded = [0, 1].slice(0, flow.funded ?? 1);
    if (entry === "depositAddress")
      for (const user of funded) await accounts.coins.deposit(user, onChainSats);
    else if (entry === "deposit") await this.#fund(funded, hasOtherPayments);
    context.seen.hasFunded ||= funded.length > 0;
    // The other user comes last, which exposes an app that books to the latest user it has seen.
    await steps.other.balance();
  }

  /** Returns the known requests that the adapter's users have. */
  async listOffers() {
    const { seen, app } = this.context;
    seen.offers ??= (await app.createUser()).offers;
    return seen.offers;
  }

  /** Lets every user keep asking, until the next run. */
  startTraffic(): void {
    const users = [...(this.accounts?.users.list ?? []), ...this.others.users];
    const reads = users[0]?.reads ?? [];
    if (reads.length > 1)
      logOnce(this.context, `In every flow, the users keep calling: ${reads.join(", ")}.`);
    this.#traffic.start(users);
  }

  stopTraffic(): Promise<void> {
    return this.#traffic.stop();
  }

  /** Returns a request that shows whether the app runs. Call it after a run has ended. */
  createPing() {
    return this.#current.accounts.createPing();
  }

  /** Takes the steps of the run. */
  async run(): Promise<void> {
    const { flow, steps } = this.#current;
    await flow.run(steps);
  }

  /** Throws unless the books are right. After a fault, the app may leave funds under review. */
  async check(fault?: string): Promise<{ readonly needsReview: boolean }> {
    const run = this.#current;
    run.verified = undefined;
    await this.others.end();
    const { statement, nodeGainSats } = await this.#readStatement(fault !== undefined);
    // Checking all earlier users after each fault would be slow, so most wait for `audit`.
    await this.audit([...this.#earlier.slice(0, 1), ...this.#earlier.slice(-1)]);
    for (const problem of statement.problems)
      if (!this.#isKnown(run, problem)) this.context.known.report(run.flow.name, problem);
    await this.others.check(run.flow.name);
    run.verified = { ...statement, nodeGainSats, fault };
    return statement;
  }

  /** Throws unless the books of the runs that have passed their check are still right. */
  async audit(runs = [...this.#earlier, this.#current]): Promise<void> {
    for (const run of runs) if (run.verified) await this.#checkAgain(run, run.verified);
  }

  /**
   * Lets each user withdraw who has had a request fail since the last call, in a run with right books.
   * Yields the problem, with the run's fault, if a user cannot, or if the books are wrong afterwards.
   */
  async *findLocks() {
    for (const run of [...this.#earlier, this.#current]) {
      const { accounts, verified, flow } = run;
      // An app may freeze an account that a person must check.
      if (!verified || verified.needsReview || accounts.users.refused.size === 0) continue;
      const withdrawal = getWithdrawal(flow, this.context);
      if (this.context.seen.accepted.get(withdrawal.control) === false) continue;
      for (const user of listSuspects(accounts, verified.balances, withdrawal)) {
        run.hasWithdrawnAgain = true;
        const problem = await this.#addToBooks(run, () => findLock(accounts, user, withdrawal));
        if (problem) yield { problem, fault: verified.fault };
        if (!run.verified) break;
      }
      accounts.users.refused.clear();
    }
  }

  /** Repeats a check for as long as the patience allows. */
  eventually<T>(check: () => Promise<T>): Promise<T> {
    const { settings, app } = this.context;
    return eventually(check, settings.patienceMs ?? defaultPatienceMs, app.signal);
  }

  get #current(): Run {
    if (this.#run === undefined) throw new Error("the app could not create a user");
    return this.#run;
  }

  get #gainSats(): number {
    return readGainedMsat(this.context.lab) / 1000 - this.others.gainSats;
  }

  /** Funds users over Lightning. */
  async #fund(users: readonly number[], hasOtherPayments: boolean): Promise<void> {
    const { accounts, steps } = this.#current;
    const { lab, seen } = this.context;
    const fund = async () => {
      // The first funding and the flows' own deposits test that stage.
      using _ = seen.hasFunded ? skipReleasedStage(lab) : undefined;
      const deposits: string[] = [];
      for (const user of users)
        deposits.push(await accounts.getUser(user).deposit(initialSats[user] ?? 0));
      for (const invoice of deposits) await steps.pay(invoice);
    };
    const funding = fund();
    // The first other payments probe the app's limits, which may block it for a while.
    if (seen.otherPayments === undefined) await funding;
    await awaitAll([funding, hasOtherPayments ? this.others.begin("none") : Promise.resolve()]);
  }

  /**
   * Adds a withdrawal to a run that has been checked, once the node's gain shows it, and checks the
   * books again. Returns the problem with the withdrawal or with the books.
   */
  async #addToBooks(run: Run, withdraw: () => Promise<Problem | undefined>) {
    const { accounts } = run;
    const readSpentSats = () =>
      sum(
        listDone(accounts.movements, "withdrawal").map(
          (each) => each.sats + (each.routingFeeSats ?? 0),
        ),
      );
    const [gainSats, spentSats] = [this.#gainSats, readSpentSats()];
    const lock = await withdraw();
    const requireGain = async () => {
      await accounts.refresh();
      if (round(gainSats - this.#gainSats) !== round(readSpentSats() - spentSats))
        throw new Error("the node's balance has yet to change");
    };
    // If the node has spent something else, the statement shows it.
    await mayFail(this.eventually(requireGain));
    await accounts.cancelInvoices();
    if (!run.verified) return lock;
    const nodeGainSats = run.verified.nodeGainSats + this.#gainSats - gainSats;
    run.verified = { ...run.verified, nodeGainSats };
    try {
      await this.eventually(async () => {
        this.#requireKnown(run, (await accounts.readStatement(nodeGainSats, false)).problems);
      });
      return lock;
    } catch (error) {
      if (!(error instanceof ProblemError || accounts.users.log.has(error))) throw error;
      run.verified = undefined;
      return lock ?? accounts.users.log.toProblem(error);
    }
  }

  async #readStatement(isAfterFault: boolean) {
    const { accounts, startSats } = this.#current;
    await accounts.refresh();
    const nodeGainSats = this.#gainSats - startSats;
    const allowsReview = isAfterFault || accounts.invoices.hasPartialDeposit;
    return { statement: await accounts.readStatement(nodeGainSats, allowsReview), nodeGainSats };
  }

  async #requireRightBooks(): Promise<void> {
    const { statement } = await this.#readStatement(false);
    this.#requireKnown(this.#current, statement.problems);
  }

  #requireKnown(run: Run, problems: readonly Problem[]): void {
    const problem = problems.find((each) => !this.#isKnown(run, each));
    if (problem) throw new ProblemError(problem);
  }

  /** One more withdrawal changes the amount of a known failure, so its code is then enough. */
  #isKnown({ flow, hasWithdrawnAgain }: Run, problem: Problem): boolean {
    const { known } = this.context;
    if (known.accepts(flow.name, nameProblem(problem))) return true;
    return (
      !!hasWithdrawnAgain &&
      known.hasCodeOf([flow.name, getWithdrawal(flow, this.context).control], problem)
    );
  }

  /** The app may still return a part of its fee, so a balance may change if it stays right. */
  async #checkAgain(run: Run, verified: Verified): Promise<void> {
    const { flow, accounts } = run;
    const isEscrow = verified.balances.length === 0;
    const allowsReview = verified.needsReview || (isEscrow && verified.fault !== undefined);
    const statement = await accounts.readStatement(verified.nodeGainSats, allowsReview);
    const changes = isEscrow
      ? statement.problems.map(({ facts }) => facts)
      : statement.balances.flatMap((sats, user) => {
          const before = verified.balances[user];
          return sats === before ? [] : describeBalance(accounts.users.names[user], sats, before);
        });
    if (changes.length === 0 || statement.problems.every((each) => this.#isKnown(run, each)))
      return;
    const moment = verified.fault ? `"${flow.name}" after ${verified.fault}` : `"${flow.name}"`;
    const facts = `${changes.join("; ")}, ${isEscrow ? "unlike" : "as"} at the end of ${moment}`;
    this.context.known.report(flow.name, { code: "CHANGED_LATER", facts });
  }
}
