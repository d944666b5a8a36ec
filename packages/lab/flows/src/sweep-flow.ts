import { nextTurn } from "@leaderlab/clock";
import { LabError } from "@leaderlab/lab-core";
import type { Harness, NamedFlow } from "./harness/harness.ts";
import { clock } from "./harness/real-time.ts";
import { Failure } from "./model/failure.ts";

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
  let summary: string | undefined;
  let error: LabError | undefined;
  // The summary is the sweep's last line, and can be recognized only once the sweep has returned.
  const logProgress = (line: string) => void nextTurn().then(() => line === summary || log(line));
  try {
    summary = (await runSweep(harness, flow, logProgress, reviewed)).message;
  } catch (thrown) {
    if (!(thrown instanceof LabError && thrown.failures?.length)) throw thrown;
    error = thrown;
  }
  await nextTurn();
  if (reviewed.size > 0)
    log(`Your app left funds for a person to check after ${[...reviewed].join(", ")}.`);
  if (error) reportFailures(harness, flow, error);
  await harness.eventually(() => harness.audit());
  return summary;
}

async function runSweep(
  harness: Harness,
  flow: NamedFlow,
  log: (line: string) => void,
  reviewed: Set<string>,
) {
  const { lab, app, settings, known } = harness;
  const { outageMs } = flow;
  // This user has nothing pending, so asking for the balance cannot repair anything.
  const idleUser = await app.createUser();
  let hasCrashed = false;
  return lab.sweep({
    keepGoing: true,
    stall: settings.stallMs,
    setup: () => harness.setUp(flow),
    run: () =>
      harness.run().catch((error) => {
        if (!known.acceptsError(flow.name, error)) throw error;
      }),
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
    hasExited: (mayAsk) => app.hasExited(idleUser, mayAsk),
    ...settings.sweep,
    ...(outageMs && { outage: outageMs, stall: Math.max(outageMs, settings.stallMs) }),
    log,
  });
}

/** After a fault, the entry to accept names that fault, and not the wrong balance. */
function dropAdvice(error: unknown): never {
  throw error instanceof Failure ? new Failure(error.reason) : error;
}

function reportFailures({ known }: Harness, { name }: NamedFlow, error: LabError): void {
  const { failures = [], untried = [] } = error;
  const unknown = failures
    .map(({ fault, point }) => `${fault} ${point}`)
    .filter((fault) => !known.accepts(name, fault));
  if (unknown.length === 0 && untried.length === 0) return;
  const rest = untried.length > 0 ? `\nThe sweep did not try ${untried.length} of its faults.` : "";
  throw new Failure(
    `${error.message}${rest}`,
    unknown.map((fault) => `${name}: ${fault}`),
  );
}
