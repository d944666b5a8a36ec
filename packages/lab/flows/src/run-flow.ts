import { LabError } from "@leaderlab/lab-core";
import type { Harness, NamedFlow } from "./harness/harness.ts";
import { clock } from "./harness/real-time.ts";
import type { Session } from "./harness/session.ts";
import type { PlannedFlow } from "./list-flows.ts";
import { AdapterError } from "./model/adapter.ts";
import { Failure, readMessage } from "./model/failure.ts";
import { restartFlow } from "./standard/restart-flow.ts";
import { sweepFlow } from "./sweep-flow.ts";

/** The books can be right for a moment, just before a wrong entry. */
const settleMs = 100;

/** The app cannot be started or funded, which would fail every other flow too. */
export class SetupFailure extends Failure {}

/** What to tell the user about a flow that has not failed. */
export interface FlowResult {
  readonly reasonNotToSweep?: string | undefined;
  /** The summary of a sweep that has passed. */
  readonly summary?: string | undefined;
}

/** How a run without faults has ended. */
interface CleanRun extends Pick<FlowResult, "reasonNotToSweep"> {
  /** Whether a known failure has ended the flow's steps early. */
  readonly isCutShort: boolean;
}

/** Runs a flow without faults, and then sweeps it if that is planned. Throws unless each failure is known. */
export async function runFlow(
  session: Session,
  flow: PlannedFlow,
  log: (line: string) => void,
): Promise<FlowResult> {
  // A sweep gets a new app, so that it behaves the same when it is replayed alone.
  if (flow.isSwept) await session.removeApp();
  const harness = await session.open().catch(failSetup);
  if (flow.isSwept && !session.hasVerifiedKill) {
    const restart = { ...restartFlow, name: "restart" };
    await takeSteps(session, harness, restart);
    await check(harness, restart);
  }
  const run = await takeSteps(session, harness, flow);
  if (!flow.isSwept || run.reasonNotToSweep) {
    await check(harness, flow);
    // The error that has ended the steps may have left the app in any state.
    if (run.isCutShort) await session.removeApp();
    return run;
  }
  const wrongBooks = await check(harness, flow).catch((error) => tolerate(harness, error, log));
  try {
    const result = await sweepUnlessPointless(harness, flow, run, log);
    if (wrongBooks === undefined) return result;
  } catch (error) {
    if (wrongBooks === undefined) throw error;
    const entries = [...wrongBooks.entries, ...(error instanceof Failure ? error.entries : [])];
    const reason = error instanceof Failure ? error.reason : readMessage(error);
    throw new Failure(`${wrongBooks.reason}\n${reason}`, entries);
  } finally {
    // A known failure may have left the app in any state.
    await session.removeApp();
  }
  throw wrongBooks;
}

async function takeSteps(session: Session, harness: Harness, flow: NamedFlow): Promise<CleanRun> {
  await harness.setUp(flow).catch((error) => {
    if (session.hasFunded) throw error;
    failSetup(error);
  });
  session.hasFunded ||= flow.funded !== 0;
  try {
    const reasonNotToSweep = await harness.run();
    session.hasVerifiedKill ||= flow.run === restartFlow.run;
    return { reasonNotToSweep, isCutShort: false };
  } catch (error) {
    if (error instanceof Failure || error instanceof AdapterError) throw error;
    harness.known.reportError(flow.name, error);
    return { isCutShort: true };
  }
}

async function check(harness: Harness, flow: NamedFlow): Promise<undefined> {
  await clock.sleep(settleMs, harness.app.signal);
  try {
    await harness.eventually(() => harness.check());
    // A new process may have booked any earlier run a second time.
    if (flow.run === restartFlow.run) await harness.eventually(() => harness.audit());
  } catch (error) {
    if (!(error instanceof Failure && flow.explain)) throw error;
    throw new Failure(
      [error.reason, ...(await flow.explain(harness.lab))].join("\n"),
      error.entries,
    );
  }
  await harness.cancelInvoices();
}

/**
 * Lets a sweep ignore what was wrong without faults, such as a rounding error, because faults may
 * reveal something worse. Returns that failure, or throws it if more is wrong.
 */
async function tolerate(harness: Harness, error: unknown, log: (line: string) => void) {
  if (!(error instanceof Failure)) throw error;
  harness.known.tolerate(error.entries);
  await harness.check().catch(() => Promise.reject(error));
  log(`failed without faults: ${error.reason}`);
  log("The sweep ignores that result, and looks for other failures.");
  return error;
}

async function sweepUnlessPointless(
  harness: Harness,
  flow: NamedFlow,
  { isCutShort }: CleanRun,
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

function failSetup(error: unknown): never {
  // A TypeError already names the option or the function that is wrong.
  const prefix = error instanceof TypeError && !error.cause ? "" : "The app could not be set up: ";
  throw new SetupFailure(`${prefix}${readMessage(error)}`);
}
