import { findRealFolder, LabError } from "@leaderlab/lab-core";
import { type CleanRun, failSetup, runWithoutFaults } from "./clean-run.ts";
import { getEntry } from "./harness/entry.ts";
import type { Harness, NamedFlow } from "./harness/harness.ts";
import type { Session } from "./harness/session.ts";
import { getWithdrawal } from "./harness/spendable.ts";
import { getStandardFlow, type PlannedFlow } from "./list-flows.ts";
import { Failure, readFirstLine, readMessage } from "./model/failure.ts";
import { sweepFlow } from "./sweep-flow.ts";

/** What to tell the user about a flow that has not failed. */
export interface FlowResult {
  /** Why the flow has not tested what it is about. */
  readonly skipReason?: string | undefined;
  /** Whether it was skipped because the adapter lacks one of its requests. */
  readonly isNotOffered?: boolean;
  /** Whether its first steps have tested something all the same. */
  readonly isPartlyTested?: boolean | undefined;
  readonly reasonNotToSweep?: string | undefined;
  /** The summary of a sweep that has passed. */
  readonly summary?: string | undefined;
}

/** Runs a flow without faults, and then sweeps it if that is planned. Throws unless each failure is known. */
export async function runFlow(
  session: Session,
  flow: PlannedFlow,
  log: (line: string) => void,
): Promise<FlowResult> {
  if (session.seen.offers === undefined)
    await session
      .open()
      .then((harness) => harness.listOffers())
      .catch(failSetup);
  const missing = findMissing(session, flow);
  if (missing) return { skipReason: missing, isNotOffered: true };
  if (flow.needsSimulation && findRealFolder(session.settings.lab) !== undefined)
    return { skipReason: `a lab on real lnd cannot ${flow.needsSimulation}` };
  // A sweep gets a new app, so that it behaves the same when it is replayed alone.
  if (flow.isSwept && session.hasUsedApp) await session.removeApp();
  const harness = await session.open().catch(failSetup);
  if (flow.isSwept && !harness.context.seen.hasKilled) {
    const { wrongBooks } = await runWithoutFaults(harness, getStandardFlow("restart"));
    if (wrongBooks) throw wrongBooks;
  }
  const run = await runWithoutFaults(harness, flow);
  if (run.lock && (await isAccepted(session, getWithdrawal(flow, session).control))) throw run.lock;
  if (!flow.isSwept || run.refusal || run.skipReason || run.lock) {
    if (run.wrongBooks) throw run.wrongBooks;
    // The error that has ended the steps may have left the app in any state.
    if (run.isCutShort) await session.removeApp();
    return judgeEvidence(session, flow, run);
  }
  let result: FlowResult;
  try {
    result = await sweepDespite(harness, flow, run, log);
  } finally {
    // A known failure may have left the app in any state.
    await session.removeApp();
  }
  const evidence = await judgeEvidence(session, flow, run);
  return evidence.skipReason ? evidence : result;
}

/** Says what the adapter lacks for a flow, if anything. */
export function findMissing(session: Session, flow: NamedFlow): string | undefined {
  const { needs = ["deposit"] } = flow;
  const missing = needs.find((name) => !session.seen.offers?.has(name));
  if (missing) return `the adapter has no ${missing}`;
  const isOnChain =
    needs.length > 0 && (getEntry(flow, session) ?? "depositAddress") === "depositAddress";
  if (isOnChain && session.settings.confirmations === undefined)
    return "the adapter has no settings.confirmations, which says when your app credits a deposit";
  return undefined;
}

/** Decides whether a run with right books has tested anything. */
async function judgeEvidence(
  session: Session,
  { control }: NamedFlow,
  { refusal, skipReason, isPartlyTested }: CleanRun,
): Promise<FlowResult> {
  if (skipReason) return { skipReason, isPartlyTested };
  if (control === undefined) {
    const reason = refusal && `the app refuses the request: ${readFirstLine(refusal.error)}`;
    return { skipReason: reason, isPartlyTested };
  }
  if (!(await isAccepted(session, control)))
    return { skipReason: `it shows nothing, because the app does not even accept "${control}"` };
  return refusal ? { reasonNotToSweep: "the app refuses this request" } : {};
}

/** Whether the app accepts a flow's request. If that flow has not run yet, it is tried now. */
async function isAccepted(session: Session, name: string): Promise<boolean> {
  const harness = await session.open().catch(failSetup);
  const { seen, known } = harness.context;
  if (!seen.accepted.has(name)) {
    const used = [...known.used];
    const run = await runWithoutFaults(harness, getStandardFlow(name), {
      hasOtherPayments: false,
    }).catch((error) => {
      if (!(error instanceof Failure)) throw error;
      seen.accepted.set(name, false);
    });
    // Its own test fails for this. A line is all that remains if that test is not run.
    if (run?.wrongBooks)
      session.settings.log(`${name}, as a control: ${readFirstLine(run.wrongBooks)}`);
    known.reset(used);
    if (!run || run.wrongBooks || run.isCutShort) await session.removeApp();
  }
  return seen.accepted.get(name) === true;
}

/**
 * Sweeps a flow, and ignores what was wrong without faults, such as a rounding error, because faults
 * may reveal something worse. Afterwards, it throws that failure too.
 */
async function sweepDespite(
  harness: Harness,
  flow: NamedFlow,
  { wrongBooks, isCutShort }: CleanRun,
  log: (line: string) => void,
): Promise<FlowResult> {
  if (wrongBooks === undefined) return sweepUnlessPointless(harness, flow, isCutShort, log);
  harness.context.known.tolerate(wrongBooks.entries);
  await harness.check().catch(() => Promise.reject(wrongBooks));
  log(`failed without faults: ${readFirstLine(wrongBooks.reason)}`);
  log("The sweep ignores that result, and looks for other failures.");
  try {
    await sweepUnlessPointless(harness, flow, isCutShort, log);
  } catch (error) {
    const entries = [...wrongBooks.entries, ...(error instanceof Failure ? error.entries : [])];
    const reason = error instanceof Failure ? error.reason : readMessage(error);
    throw new Failure(`${wrongBooks.reason}\n${reason}`, entries);
  }
  throw wrongBooks;
}

async function sweepUnlessPointless(
  harness: Harness,
  flow: NamedFlow,
  isCutShort: boolean,
  log: (line: string) => void,
): Promise<FlowResult> {
  try {
    return { summary: await sweepFlow(harness, flow, log) };
  } catch (error) {
    const isInconclusive = error instanceof LabError && error.code === "LAB_SWEEP_INCONCLUSIVE";
    if (!(isCutShort && isInconclusive)) throw error;
    log(error.message);
    return { reasonNotToSweep: "a known failure cuts it short" };
  }
}
