import type { Lab } from "@leaderlab/lab-core";
import {
  checkBooks,
  describeBalance,
  type InvoiceEntry,
  resolveReviews,
} from "../books/check-books.ts";
import type { CheckedUser } from "../model/adapter.ts";
import type { KnownFailures } from "../model/failure.ts";
import type { Settings } from "../model/settings.ts";
import type { App } from "./app.ts";
import { eventually, mayFail } from "./real-time.ts";
import { createSteps, type StandardFlow, type Steps } from "./steps.ts";

/** What each of the two users starts with, if the flow funds that user. */
const initialSats = [10_000, 8000] as const;
/** The same as a sweep's. */
export const defaultPatienceMs = 10_000;

/** A flow, with the name under which its failures are reported. */
export interface NamedFlow extends StandardFlow {
  readonly name: string;
}

/** One run of a flow, with two users of its own. */
interface Run {
  readonly flow: NamedFlow;
  readonly users: readonly [CheckedUser, CheckedUser];
  readonly invoices: Map<string, InvoiceEntry>;
  readonly steps: Steps;
  /** What the node had gained when the run began. */
  readonly startMsat: number;
  reasonNotToSweep?: string;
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
  readonly lab: Lab;
  readonly app: App;
  readonly settings: Settings;
  readonly known: KnownFailures;
  /** The earlier runs, whose books must stay right. */
  #earlier: Run[] = [];
  #run: Run | undefined;

  constructor({ lab, app, settings, known }: Pick<Harness, "lab" | "app" | "settings" | "known">) {
    this.lab = lab;
    this.app = app;
    this.settings = settings;
    this.known = known;
  }

  /** Begins a run: creates its users, and funds them. */
  async setUp(flow: NamedFlow): Promise<void> {
    const { lab, app, settings } = this;
    // A failure may have damaged any account, and must not be blamed on the next run too.
    this.#earlier = this.#run?.verified ? [...this.#earlier, this.#run] : [];
    this.#run = undefined;
    const startMsat = lab.status().gainedMsat;
    const users = [await app.createUser(), await app.createUser()] as const;
    const invoices = new Map<string, InvoiceEntry>();
    const skipSweep = (reason: string) => {
      run.reasonNotToSweep = reason;
    };
    const steps = createSteps({ lab, app, settings, users, invoices, skipSweep });
    const run: Run = { flow, users, invoices, steps, startMsat };
    this.#run = run;
    const funded = [steps.user, steps.other].slice(0, flow.funded ?? 1);
    const deposits: string[] = [];
    for (const [index, user] of funded.entries())
      deposits.push(await user.deposit(initialSats[index] ?? 0));
    for (const invoice of deposits) await steps.pay(invoice);
    // The other user comes last, which exposes an app that books to the latest user it has seen.
    await steps.other.balance();
  }

  /** Takes the steps of the run, and returns the reason not to sweep its flow, if there is one. */
  async run(): Promise<string | undefined> {
    const run = this.#current;
    await run.flow.run(run.steps);
    return run.reasonNotToSweep;
  }

  /** Throws unless the books are right. After a fault, the app may leave funds under review. */
  async check(fault?: string): Promise<{ readonly needsReview: boolean }> {
    const run = this.#current;
    run.verified = undefined;
    const nodeGainSats = (this.lab.status().gainedMsat - run.startMsat) / 1000;
    const accounts = await readAccounts(run, fault !== undefined);
    // Checking all earlier users after each fault would be slow, so most wait for `audit`.
    await this.audit([...this.#earlier.slice(0, 1), ...this.#earlier.slice(-1)]);
    for (const [invoice, entry] of listPayable(run)) {
      entry.isSettled = (await this.lab.counterparty.lookupInvoice(invoice)).state === "settled";
    }
    const balances = toBalances(run, accounts, nodeGainSats);
    const needsReview = accounts.some(([, reviewSats]) => reviewSats > 0);
    for (const { result, facts } of this.#checkBooks(run, balances, nodeGainSats))
      this.known.report(run.flow.name, result, `${result}: ${facts}`);
    run.verified = { balances, nodeGainSats, needsReview, fault };
    return { needsReview };
  }

  /** Throws unless the books of the runs that have passed their check are still right. */
  async audit(runs = [...this.#earlier, this.#current]): Promise<void> {
    for (const run of runs) if (run.verified) await this.#checkAgain(run, run.verified);
  }

  /** Repeats a check for as long as the patience allows. */
  eventually<T>(check: () => Promise<T>): Promise<T> {
    return eventually(check, this.settings.patienceMs ?? defaultPatienceMs, this.app.signal);
  }

  /** Cancels the run's foreign invoices, so that a payment that a failure has left behind cannot hit a later run. */
  async cancelInvoices(): Promise<void> {
    for (const [invoice, { isSettled, isOtherApp }] of listPayable(this.#current)) {
      if (!isSettled && !isOtherApp) await mayFail(this.lab.counterparty.cancelInvoice(invoice));
    }
  }

  get #current(): Run {
    if (this.#run === undefined) throw new Error("the app could not create a user");
    return this.#run;
  }

  #checkBooks({ flow, invoices }: Run, balances: readonly number[], nodeGainSats: number) {
    const feeSats = this.settings.feeSats * (flow.feeFactor ?? 1);
    return checkBooks({ invoices: [...invoices.values()], balances, nodeGainSats, feeSats });
  }

  /** The app may still return a part of its fee, so a balance may change if it stays right. */
  async #checkAgain(run: Run, verified: Verified): Promise<void> {
    const { name } = run.flow;
    const accounts = await readAccounts(run, verified.needsReview);
    const balances = toBalances(run, accounts, verified.nodeGainSats);
    const changes = balances.flatMap((sats, user) =>
      sats === verified.balances[user] ? [] : describeBalance(user, sats, verified.balances[user]),
    );
    if (changes.length === 0) return;
    const discrepancies = this.#checkBooks(run, balances, verified.nodeGainSats);
    if (discrepancies.every(({ result }) => this.known.accepts(name, result))) return;
    const result = "a balance changed later";
    const moment = verified.fault ? `"${name}" after ${verified.fault}` : `"${name}"`;
    this.known.report(name, result, `${result}: ${changes.join("; ")}, as at the end of ${moment}`);
  }
}

/** Lists the invoices of a run that another node or another app can be paid for. */
function listPayable({ invoices }: Run) {
  return [...invoices].filter(([, { owner, isForged }]) => owner === undefined && !isForged);
}

/** Returns what each user can spend, and has under review. */
function readAccounts({ users }: Run, allowsReview: boolean) {
  return Promise.all(
    users.map((user) => Promise.all([user.balance(), allowsReview ? user.underReview() : 0])),
  );
}

function toBalances(run: Run, accounts: readonly [number, number][], nodeGainSats: number) {
  const balances = accounts.map(([sats]) => sats);
  const reviewSats = accounts.map(([, sats]) => sats);
  return resolveReviews(
    { invoices: [...run.invoices.values()], balances, nodeGainSats },
    reviewSats,
  );
}
