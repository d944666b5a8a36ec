import { checkBooks, describeBalance } from "../books/check-books.ts";
import { nameProblem } from "../model/problem.ts";
import { defaultPatienceMs } from "../model/settings.ts";
import { Accounts } from "./accounts.ts";
import { type Context, logOnce } from "./context.ts";
import { OtherPayments } from "./other-payments.ts";
import { awaitAll, eventually } from "./real-time.ts";
import { createSteps, type RunNotes, type StandardFlow, type Steps } from "./steps.ts";
import { Traffic } from "./traffic.ts";

/** What each of the two users starts with, if the flow funds that user. */
const initialSats = [10_000, 8000] as const;

/** A flow, with the name under which its failures are reported. */
export interface NamedFlow extends StandardFlow {
  readonly name: string;
}

/** The options of `Harness.setUp`. */
export interface SetUpOptions {
  /** Whether to start the other payments too. A sweep does so by itself, before each fault. */
  readonly hasOtherPayments: boolean;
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
  async setUp(flow: NamedFlow, { hasOtherPayments }: SetUpOptions): Promise<void> {
    const { context, others } = this;
    await this.stopTraffic();
    await others.dropUnchecked();
    // A failure may have damaged any account, and must not be blamed on the next run too.
    this.#earlier = this.#run?.verified ? [...this.#earlier, this.#run] : [];
    this.#run = undefined;
    const startSats = this.#gainSats;
    const accounts = await Accounts.open(context, ["the first user", "the second user"]);
    const steps = createSteps({ context, accounts, traffic: this.#traffic, others });
    this.#run = { flow, accounts, steps, startSats };
    const funded = [steps.user, steps.other].slice(0, flow.funded ?? 1);
    const fund = async () => {
      const deposits: string[] = [];
      for (const [index, user] of funded.entries())
        deposits.push(await user.deposit(initialSats[index] ?? 0));
      for (const invoice of deposits) await steps.pay(invoice);
    };
    const funding = fund();
    // The first other payments probe the app's limits, which may block it for a while.
    if (context.seen.otherPayments === undefined) await funding;
    await awaitAll([funding, hasOtherPayments ? others.begin("none") : Promise.resolve()]);
    context.seen.hasFunded ||= funded.length > 0;
    // The other user comes last, which exposes an app that books to the latest user it has seen.
    await steps.other.balance();
  }

  /** Lets every user keep asking, until the next run. */
  startTraffic(): void {
    const users = [...(this.accounts?.users ?? []), ...this.others.users];
    const reads = users[0]?.reads ?? [];
    if (reads.length > 1)
      logOnce(this.context, `In every flow, the users keep calling: ${reads.join(", ")}.`);
    this.#traffic.start(users);
  }

  stopTraffic(): Promise<void> {
    return this.#traffic.stop();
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
    await run.accounts.lookUpInvoices();
    const allowsReview = fault !== undefined || run.accounts.hasPartialDeposit;
    const books = await run.accounts.readBooks(this.#gainSats - run.startSats, allowsReview);
    // Checking all earlier users after each fault would be slow, so most wait for `audit`.
    await this.audit([...this.#earlier.slice(0, 1), ...this.#earlier.slice(-1)]);
    for (const problem of checkBooks(books)) this.context.known.report(run.flow.name, problem);
    await this.others.check(run.flow.name);
    run.verified = { ...books, fault };
    return books;
  }

  /** Throws unless the books of the runs that have passed their check are still right. */
  async audit(runs = [...this.#earlier, this.#current]): Promise<void> {
    for (const run of runs) if (run.verified) await this.#checkAgain(run, run.verified);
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
    return this.context.lab.status().gainedMsat / 1000 - this.others.gainSats;
  }

  /** The app may still return a part of its fee, so a balance may change if it stays right. */
  async #checkAgain({ flow: { name }, accounts }: Run, verified: Verified): Promise<void> {
    const { known } = this.context;
    const books = await accounts.readBooks(verified.nodeGainSats, verified.needsReview);
    const changes = books.balances.flatMap((sats, user) => {
      const before = verified.balances[user];
      return sats === before ? [] : describeBalance(accounts.names[user], sats, before);
    });
    if (changes.length === 0) return;
    if (checkBooks(books).every((problem) => known.accepts(name, nameProblem(problem)))) return;
    const moment = verified.fault ? `"${name}" after ${verified.fault}` : `"${name}"`;
    const facts = `${changes.join("; ")}, as at the end of ${moment}`;
    known.report(name, { code: "CHANGED_LATER", facts });
  }
}
