import type { Lab } from "@leaderlab/lab-core";
import { Failure, readFirstLine } from "../model/failure.ts";
import type { Flow, FlowSteps } from "../model/flow.ts";
import type { OperationName } from "../model/operations.ts";
import { ProblemError } from "../model/problem.ts";
import { defaultPatienceMs } from "../model/settings.ts";
import type { Accounts } from "./accounts.ts";
import type { Context } from "./context.ts";
import { type Arrival, type Release, startHeldPayment } from "./held-payment.ts";
import type { OtherPayments } from "./other-payments.ts";
import { type MeetingPoint, type Racer, runRace } from "./race.ts";
import { awaitEnd } from "./real-time.ts";
import type { ForeignTerms, Invoices } from "./records/invoices.ts";
import type { Traffic } from "./traffic.ts";

/** The longest that a payment is held for `whileHeld`. */
const maxWhileHeldMs = 1000;
const noOverlap =
  "the books are right, but lnd did not see the requests overlap. Your app may queue them, or finish them without lnd";

/** The steps of the standard flows, which have more than those of a user. */
export interface Steps extends FlowSteps, Pick<Invoices, "record" | "send" | "sendReleased"> {
  readonly context: Context;
  /** The steps of transfers, links, coins and trades. */
  readonly accounts: Accounts;
  /** Waits until the books are right, and throws if they stay wrong. */
  requireRightBooks(): Promise<void>;
  createInvoice(sats: number, terms?: ForeignTerms): Promise<string>;
  /** Lets the first user withdraw to a hold invoice, and releases the payment. Returns whether it arrived. */
  withdrawHeld(invoice: string, release: Release, timing?: HoldTiming): Promise<boolean>;
  /** Awaits a request that the app may refuse, and returns undefined if it does. */
  mayRefuse<T>(request: Promise<T>): Promise<T | undefined>;
  /** Makes requests at once. The flow is skipped if they don't overlap, or if none of its requests ever succeeds. */
  race(racers: readonly Racer[], point?: MeetingPoint): Promise<void>;
  /** Throws if the app has canceled the invoice of a deposit that it has not credited. */
  requireOpen(invoice: string): Promise<void>;
  /** What the run has found out about itself. */
  readonly notes: RunNotes;
  /** How long the app may take to catch up, in a sweep together with the longest fault. */
  readonly patienceMs: number;
  /** Aborts when the app is removed. */
  readonly signal: AbortSignal;
}

interface HoldTiming extends Arrival {
  readonly whileHeld?: () => unknown;
  /** Whether all that matters is that the payment arrives, so that it is released at once. */
  readonly isProbe?: boolean;
}

/** What a run's steps have found out, apart from the books. */
export interface RunNotes {
  /** The error with which the app has refused the flow's request. */
  refusal?: { readonly error: unknown };
  /** Why the run has not tested what its flow is about. */
  skipReason?: string | undefined;
  /** Whether its first steps have tested something all the same. */
  isPartlyTested?: boolean;
  hasRestarted?: boolean;
}

/** A flow of ours. */
export interface StandardFlow extends Flow<Steps> {
  /** The least time for which each fault lasts. */
  readonly outageMs?: number;
  /**
   * The name of a flow with the same kind of request, which has no reason to be refused. This flow
   * counts only if the app accepts that one, and then even if it is refused.
   */
  readonly control?: string;
  /** What the flow needs, if real nodes cannot do it. It completes "a lab on real lnd cannot …". */
  readonly needsSimulation?: string;
  /** The adapter's requests that the flow makes. Default: `deposit`. */
  readonly needs?: readonly OperationName[];
  /** Returns the mistake that a failure of the flow's run without faults points to, if it can tell. */
  explain?(lab: Lab): Promise<{ readonly facts?: string; readonly fix?: string }>;
}

/** The dependencies of `createSteps`. */
export interface StepsDeps {
  readonly context: Context;
  readonly accounts: Accounts;
  readonly traffic: Traffic;
  readonly others: OtherPayments;
  /** How long a fault may keep the app from answering. */
  readonly faultMs: number;
  requireRightBooks(): Promise<void>;
}

/** Creates the steps of one run. */
export function createSteps(deps: StepsDeps): Steps {
  const { context, accounts, traffic, requireRightBooks } = deps;
  const { invoices } = accounts;
  const { lab, app } = context;
  const notes: RunNotes = {};
  const user = accounts.getUser(0);
  const races = { hasWinner: false, hasOverlapped: true };
  return {
    context,
    accounts,
    requireRightBooks,
    lab,
    notes,
    patienceMs: (context.settings.patienceMs ?? defaultPatienceMs) + deps.faultMs,
    signal: app.signal,
    user,
    other: accounts.getUser(1),
    record: (invoice, entry) => invoices.record(invoice, entry),
    createInvoice: (sats, terms) => invoices.create(sats, terms),
    send: (invoice, sats) => invoices.send(invoice, sats),
    sendReleased: (invoice) => invoices.sendReleased(invoice),
    pay: (invoice, sats) => invoices.pay(invoice, sats),
    mayRefuse: (request) =>
      request.catch((error) => {
        notes.refusal ??= { error };
        return undefined;
      }),
    async race(racers, point = "first call") {
      const { results, hasOverlapped } = await runRace(context, racers, point);
      races.hasWinner ||= results.some(({ status }) => status === "fulfilled");
      races.hasOverlapped &&= hasOverlapped;
      notes.isPartlyTested = races.hasWinner;
      if (!races.hasWinner) notes.skipReason = "each of the simultaneous requests has failed";
      else notes.skipReason = races.hasOverlapped ? undefined : noOverlap;
    },
    restartApp(whileDown) {
      notes.hasRestarted = true;
      return restartApp(deps, whileDown);
    },
    async withdrawHeld(invoice, how, { whileHeld, isProbe, ...arrival } = {}) {
      const { hasArrived, request, release } = await startHeldPayment(
        context,
        user,
        invoice,
        arrival,
      );
      const ask = () => hasArrived && !isProbe && traffic.ask(accounts.users.list.slice(0, 1));
      if (hasArrived) await awaitEnd(maxWhileHeldMs, whileHeld?.(), app.signal);
      await ask();
      await release(how);
      // The user asks again just as the app learns of the outcome.
      await Promise.all([request, ask()]);
      return hasArrived;
    },
    async requireOpen(invoice) {
      const { state } = await lab.counterparty.lookupInvoice(invoice);
      // lnd may be set to delete an invoice as it is canceled.
      if (state !== "canceled" && state !== "unknown") return;
      // A customer's error says what that means to the user.
      const error = await invoices.send(invoice).then(() => undefined, readFirstLine);
      const facts = "nobody has paid it, and no customer can pay it any more";
      if (error) throw new ProblemError({ code: "DEPOSIT_CANCELED", error, facts });
    },
  };
}

async function restartApp({ context, accounts, others }: StepsDeps, whileDown?: () => unknown) {
  const { app, seen } = context;
  const { log } = accounts.users;
  // Only a sweep lets a crash meet pending payments, because `knownFailures` names those by their fault.
  await others.end();
  await log.take("restartApp", "your app is killed", () => app.kill());
  const [whileDownResult] = await Promise.allSettled([(async () => whileDown?.())()]);
  // A crash that kills nothing would pass any app. A second start would also lose track of the first.
  if (!seen.hasKilled && (await app.answers()))
    throw new Failure(
      "The app still answers after the adapter's kill. Kill its whole process group.",
    );
  seen.hasKilled = true;
  await log.take("restartApp", "your app is started again", () => app.start());
  if (whileDownResult.status === "rejected") throw whileDownResult.reason;
}
