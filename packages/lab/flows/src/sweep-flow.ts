import { nextTurn } from "@leaderlab/clock";
import { LabError, sweepWithTraces, type Trace } from "@leaderlab/lab-core";
import { getEntry } from "./harness/entry.ts";
import type { Harness, NamedFlow } from "./harness/harness.ts";
import { awaitEnd, clock, mayFail } from "./harness/real-time.ts";
import { getWithdrawal } from "./harness/spendable.ts";
import { Failure } from "./model/failure.ts";
import { describeProblem, nameProblem } from "./model/problem.ts";
import { unlock } from "./report/choose-fix.ts";

/** How much longer than a stall any fault may last, with the recovery from it. */
const faultMarginMs = 7000;

/**
 * Repeats a flow with each fault at each point. Throws unless each failure is a known one. Returns the
 * summary of a pass, which the caller prints once the flow can no longer fail.
 */
export async function sweepFlow(
  harness: Harness,
  flow: NamedFlow,
  log: (line: string) => void,
): Promise<string | undefined> {
  const reviewed = new Set<string>();
  const traces = new Map<string, Trace>();
  let summary: string | undefined;
  let error: LabError | undefined;
  let lock: Failure | undefined;
  const checkLocks = async () => {
    lock ??= await findLock(harness, flow);
  };
  // The summary is the sweep's last line, and can be recognized only once the sweep has returned.
  const logProgress = (line: string) => void nextTurn().then(() => line === summary || log(line));
  try {
    const hooks = { log: logProgress, reviewed, traces, checkLocks };
    summary = (await runSweep(harness, flow, hooks)).message;
  } catch (thrown) {
    if (!(thrown instanceof LabError && thrown.failures?.length)) throw thrown;
    error = thrown;
  }
  await nextTurn();
  if (reviewed.size > 0)
    log(`Your app left funds for a person to check after ${[...reviewed].join(", ")}.`);
  await harness.stopTraffic();
  if (error) reportFailures(harness, flow, error, traces);
  await harness.eventually(() => harness.audit());
  await checkLocks();
  if (lock) throw lock;
  return summary;
}

/** Returns the failure for the first account that a fault has locked, or whose next withdrawal is booked wrongly. */
async function findLock(harness: Harness, flow: NamedFlow): Promise<Failure | undefined> {
  const { known, seen } = harness.context;
  if (seen.accepted.get(getWithdrawal(flow, harness.context).control) !== true) return undefined;
  for await (const { problem, fault = "" } of harness.findLocks()) {
    if (known.accepts(flow.name, [fault, ...nameProblem(problem)])) continue;
    const advice = problem.code === "FUNDS_LOCKED" ? `\n  Usual fix: ${unlock}` : "";
    const reason = `After "${fault}", ${describeProblem(problem)}${advice}`;
    return new Failure(reason, [`${flow.name}: ${fault}`]);
  }
  return undefined;
}

interface SweepHooks {
  log(line: string): void;
  /** Collects the faults after which the app has left funds under review. */
  readonly reviewed: Set<string>;
  /** Collects the trace of each fault that has gone wrong. */
  readonly traces: Map<string, Trace>;
  checkLocks(): Promise<void>;
}

async function runSweep(
  harness: Harness,
  flow: NamedFlow,
  { log, reviewed, traces, checkLocks }: SweepHooks,
) {
  const { lab, app, settings, known } = harness.context;
  const { outageMs } = flow;
  const ping = await harness.createPing();
  const hasOtherPayments = getEntry(flow, harness.context) === "deposit";
  const longestFaultMs = Math.max(settings.stallMs, outageMs ?? 0) + faultMarginMs;
  let hasCrashed = false;
  return sweepWithTraces(lab, (fault, trace) => traces.set(fault, trace), {
    keepGoing: true,
    stall: settings.stallMs,
    setup: () => harness.setUp(flow, { hasOtherPayments: false, faultMs: longestFaultMs }),
    async run() {
      try {
        await harness.run();
      } catch (error) {
        const problem = harness.accounts?.users.log.toProblem(error);
        if (!problem || !known.accepts(flow.name, nameProblem(problem))) throw error;
      }
      // The app has accepted this request before, so it has not recovered until it does so again.
      if (harness.notes.refusal) throw harness.notes.refusal.error;
    },
    // If the app cannot even start these payments, the run that follows says so.
    beforeFault: async (kind) => {
      // A crash would clear a lock that an earlier fault has left in the app's memory.
      if (kind === "crash") await checkLocks();
      if (hasOtherPayments) await mayFail(harness.others.begin(kind));
    },
    duringFault(over) {
      harness.startTraffic();
      // An app may wait for its pending payments before it serves, and a crash ends only then.
      harness.others.endDuring(mayFail(awaitEnd(longestFaultMs, over, app.signal)));
    },
    async check({ fault, point }) {
      const name = fault && `${fault} ${point}`;
      const { needsReview } = await harness.check(name).catch(dropAdvice);
      if (needsReview && name) reviewed.add(name);
    },
    async crash() {
      await app.kill();
      hasCrashed = true;
    },
    async restart() {
      if (hasCrashed && outageMs) await clock.sleep(outageMs, app.signal);
      hasCrashed = false;
      await app.start();
    },
    hasExited: (mayAsk) => app.hasExited(ping, mayAsk),
    ...settings.sweep,
    ...(outageMs && { outage: outageMs, stall: Math.max(outageMs, settings.stallMs) }),
    log,
  });
}

/** After a fault, the entry to accept names that fault, and not the wrong balance. */
function dropAdvice(error: unknown): never {
  throw error instanceof Failure ? new Failure(error.reason) : error;
}

function reportFailures(
  { context: { known, seen } }: Harness,
  { name }: NamedFlow,
  error: LabError,
  traces: ReadonlyMap<string, Trace>,
): void {
  const { failures = [], untried = [] } = error;
  const unknown = failures
    .map(({ fault, point }) => `${fault} ${point}`)
    // An outage is a longer kill.
    .filter((fault) => !known.accepts(name, [fault, fault.replace(/^outage /, "kill ")]));
  if (unknown.length === 0 && untried.length === 0) return;
  seen.failedTrace = traces.get(unknown[0] ?? "");
  const rest = untried.length > 0 ? `\nThe sweep did not try ${untried.length} of its faults.` : "";
  throw new Failure(
    `${error.message}${rest}`,
    unknown.map((fault) => `${name}: ${fault}`),
  );
}
