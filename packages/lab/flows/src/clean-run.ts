import { describeUnknowns, isUnsupported, LabError } from "@leaderlab/lab-core";
import { getEntry } from "./harness/entry.ts";
import { slowLookups } from "./harness/flow-lab.ts";
import type { Harness, NamedFlow, SetUpOptions } from "./harness/harness.ts";
import { clock } from "./harness/real-time.ts";
import type { RunNotes } from "./harness/steps.ts";
import { AdapterError } from "./model/adapter.ts";
import { Failure, readMessage } from "./model/failure.ts";
import { describeProblem, ProblemError } from "./model/problem.ts";
import { explainFailure, findLastCallId } from "./report/explain-failure.ts";

/** The books can be right for a moment, just before a wrong entry. */
const settleMs = 100;

/** The app cannot be started or funded, which would fail every other flow too. */
export class SetupFailure extends Failure {}

/** How a run without faults has ended. */
export interface CleanRun extends RunNotes {
  /** Whether a known failure has ended the flow's steps early. */
  readonly isCutShort: boolean;
  /** Set if the steps have succeeded, but the books are wrong. */
  readonly wrongBooks?: Failure | undefined;
  /** Set if a withdrawal afterwards was refused or booked wrongly. It counts only if a new user can withdraw. */
  readonly lock?: Failure | undefined;
}

/** Runs a flow once without faults, and checks the books. */
export async function runWithoutFaults(
  harness: Harness,
  flow: NamedFlow,
  options = { hasOtherPayments: true },
): Promise<CleanRun> {
  const { lab, app, settings, seen } = harness.context;
  const lastCallId = await findLastCallId(harness);
  const explain = async (error: unknown) => {
    if (!(error instanceof Failure) || app.signal.aborted) throw error;
    harness.others.noteFailure();
    return explainFailure(error, harness, flow, lastCallId);
  };
  // A delay on a virtual clock would last until something moves that clock.
  const endDelay = settings.lab.clock === "virtual" ? undefined : await slowLookups(lab);
  try {
    const isCutShort = await takeSteps(harness, flow, options).catch(async (error) => {
      throw await explain(error);
    });
    const { notes } = harness;
    seen.accepted.set(flow.name, !notes.refusal && !notes.skipReason && !isCutShort);
    const wrongBooks = await check(harness, flow).then(() => undefined, explain);
    const lock =
      wrongBooks || isCutShort
        ? undefined
        : await requireSpendable(harness, flow).then(() => undefined, explain);
    return { ...notes, isCutShort, wrongBooks, lock };
  } finally {
    if (!app.signal.aborted) {
      endDelay?.();
      await harness.stopTraffic();
    }
    requireKnown(harness);
  }
}

/** Throws if lnd or the app used an unrecognized state or method, which makes any verdict unreliable. */
function requireKnown({ context }: Harness): void {
  const unknowns = describeUnknowns(context.lab);
  if (unknowns === undefined) return;
  throw new LabError(`The flow is inconclusive: ${unknowns}`, { code: "LAB_SWEEP_INCONCLUSIVE" });
}

/** Returns whether a known failure has ended the steps. */
async function takeSteps(
  harness: Harness,
  flow: NamedFlow,
  options: SetUpOptions,
): Promise<boolean> {
  const { known, seen } = harness.context;
  const toProblem = (error: unknown) => {
    const log = harness.accounts?.users.log;
    if (error instanceof Failure || error instanceof AdapterError || isUnsupported(error) || !log)
      throw error;
    return log.toProblem(error);
  };
  await harness.setUp(flow, options).catch((error) => {
    const log = harness.accounts?.users.log;
    const cause =
      log?.has(error) && !(error instanceof TypeError)
        ? new ProblemError(log.toProblem(error))
        : error;
    if (!seen.hasFunded) failSetup(cause, getEntry(flow, harness.context) === "depositAddress");
    // Without its funds, a flow tests nothing, so no entry of `knownFailures` accepts this.
    const problem = toProblem(error);
    throw new Failure(describeProblem(problem), [], problem);
  });
  harness.startTraffic();
  try {
    await harness.run();
    return false;
  } catch (error) {
    known.report(flow.name, toProblem(error));
    return true;
  }
}

async function check(harness: Harness, { name }: NamedFlow): Promise<void> {
  await Promise.all([harness.others.end(), clock.sleep(settleMs, harness.context.app.signal)]);
  const { needsReview } = await harness
    .eventually(() => harness.check())
    .catch((error) => {
      const log = harness.accounts?.users.log;
      if (error instanceof AdapterError || !log?.has(error)) throw error;
      // The books are unchecked, so no entry of `knownFailures` accepts this.
      const problem = log.toProblem(error);
      throw new Failure(describeProblem(problem), [], problem);
    });
  if (needsReview && harness.notes.hasRestarted)
    harness.context.settings.log(`Your app left funds for a person to check in "${name}".`);
  // A new process may have booked any earlier run a second time.
  if (harness.notes.hasRestarted) await harness.eventually(() => harness.audit());
  await harness.accounts?.cancelInvoices();
}

/** Throws if a failed request has locked an account, or if the next withdrawal is booked wrongly. */
async function requireSpendable(harness: Harness, flow: NamedFlow): Promise<void> {
  const { known } = harness.context;
  for await (const { problem } of harness.findLocks()) known.report(flow.name, problem);
}

export function failSetup(error: unknown, isOnChain = false): never {
  if (isUnsupported(error)) throw error;
  // A TypeError already names the option or the function that is wrong.
  const prefix = error instanceof TypeError && !error.cause ? "" : "The app could not be set up: ";
  const isLate = error instanceof ProblemError && error.problem.code === "NOT_CREDITED";
  const cause = isOnChain
    ? "settings.confirmations is what it waits for"
    : "it follows an invoice until it is SETTLED or CANCELED: since lnd 0.22, every paid invoice is ACCEPTED first";
  const advice = isLate
    ? `. If your app is just slow, raise settings.sweep.patience. Otherwise, check that ${cause}.`
    : "";
  throw new SetupFailure(`${prefix}${readMessage(error)}${advice}`);
}
