import { captureTrace, isUnsupported, saveTrace } from "@leaderlab/lab-core";
import { pluralize } from "@leaderlab/text";
import pLimit from "p-limit";
import { SetupFailure } from "./clean-run.ts";
import { describeRemovedCalls } from "./harness/flow-lab.ts";
import { Session } from "./harness/session.ts";
import { describeUntestedLists } from "./harness/watch-pages.ts";
import type { PlannedFlow } from "./list-flows.ts";
import { AdapterError, checkAdapter, type FlowAdapter } from "./model/adapter.ts";
import { Failure, readFirstLine } from "./model/failure.ts";
import { readSettings } from "./model/settings.ts";
import type { TestContext } from "./model/test-context.ts";
import { type FlowResult, findMissing, runFlow } from "./run-flow.ts";

/** Runs the cases of one contract, one at a time, and reports their results to the test runner. */
export class CaseRunner {
  readonly #flows: readonly PlannedFlow[];
  readonly #queue = pLimit(1);
  #session: Session | undefined;
  /** The error that keeps every flow from running with an adapter, and the flow that has reported it. */
  #broken: { readonly adapter: unknown; readonly flow: string; readonly error: Error } | undefined;
  #stopCount = 0;
  #tally = createTally();

  constructor(flows: readonly PlannedFlow[]) {
    this.#flows = flows;
  }

  run(flow: PlannedFlow, adapter: FlowAdapter, context: TestContext | undefined): Promise<void> {
    const stopCount = this.#stopCount;
    return this.#queue(async () => {
      // The test runner may have given up on this case while it was waiting for its turn.
      if (stopCount !== this.#stopCount) throw new Error("The flows were stopped.");
      context?.signal?.throwIfAborted();
      const broken = this.#broken;
      if (broken && broken.adapter === adapter && broken.flow !== flow.name) {
        if (typeof context?.skip !== "function") throw broken.error;
        return void context.skip(`not run, for the reason that "${broken.flow}" reports`);
      }
      this.#broken = undefined;
      const skipReason = await this.#run(flow, adapter, context).catch(async (error) => {
        this.#tally.failed += 1;
        if (error instanceof AdapterError || error instanceof SetupFailure)
          this.#broken = { adapter, flow: flow.name, error };
        // After Ctrl-C, no result is worth printing.
        await this.#session?.interruption;
        throw error;
      });
      if (skipReason === undefined) return;
      // In Vitest, `skip` throws.
      if (context?.skip) context.skip(skipReason);
      else this.#session?.settings.log(`${flow.name}: skipped, because ${skipReason}`);
    });
  }

  /** Stops the lab, and prints the summary. Throws if the cases have run, but have tested nothing. */
  async stop(): Promise<void> {
    this.#stopCount += 1;
    await this.#session?.close();
    const { passed, failed, untested, partlyTested, notOffered, leftOut } = this.#tally;
    this.#tally = createTally();
    const lists = this.#session && describeUntestedLists(this.#session.seen);
    if (lists) this.#session?.settings.log(lists);
    if (untested + notOffered + leftOut === 0) return;
    const skipped = [
      untested > 0 &&
        `${untested} skipped because the app or its lnd refused or avoided what they test`,
      notOffered > 0 && `${notOffered} for requests that the adapter does not have`,
      leftOut > 0 && `${leftOut} in settings.skip`,
    ].filter(Boolean);
    const summary = `Flows: ${passed} passed, ${failed} failed, ${skipped.join(", ")}.`;
    if (passed + failed + partlyTested > 0) return this.#session?.settings.log(summary);
    // node:test reports the failure of a hook outside a suite, but would still exit with 0.
    process.exitCode ||= 1;
    throw new Failure(`No flow has tested anything. Each one's skip says why. ${summary}`);
  }

  /** Returns the reason to skip the flow, if there is one. */
  async #run(flow: PlannedFlow, adapter: FlowAdapter, context: TestContext | undefined) {
    const session = await this.#getSession(adapter);
    const log = (line: string) => session.settings.log(`${flow.name}: ${line}`);
    if (session.settings.skip.includes(flow.name)) {
      this.#tally.leftOut += 1;
      return "it is in settings.skip";
    }
    const close = () => void session.close().catch(() => {});
    context?.signal?.addEventListener("abort", close);
    session.known.reset();
    session.seen.failedTrace = undefined;
    try {
      const result = await runFlow(session, flow, log).finally(() => requireCurrentCalls(session));
      context?.signal?.throwIfAborted();
      this.#report(flow, result, session, context);
      this.#tally[result.isNotOffered ? "notOffered" : result.skipReason ? "untested" : "passed"] +=
        1;
      if (result.isPartlyTested) this.#tally.partlyTested += 1;
      return result.skipReason;
    } catch (error) {
      if (isUnsupported(error)) {
        await session.close();
        this.#tally.untested += 1;
        return error.message;
      }
      // Most test runners say why a test has failed only after all tests, and never after Ctrl-C.
      if (!context?.signal?.aborted && !session.interruption) {
        log(`failed: ${readFirstLine(error)}`);
        attachTrace(error, session, flow);
      }
      // An unknown failure may have left a payment pending, so the next flow gets a new lab.
      await session.close().catch(() => {});
      throw error;
    } finally {
      context?.signal?.removeEventListener("abort", close);
    }
  }

  async #getSession(adapter: FlowAdapter): Promise<Session> {
    if (this.#session && this.#session.adapter === adapter) return this.#session;
    await this.#session?.close();
    checkAdapter(adapter);
    const names = this.#flows.map(({ name }) => name);
    this.#session = new Session(adapter, readSettings(adapter.settings, names));
    return this.#session;
  }

  #report(flow: PlannedFlow, result: FlowResult, session: Session, context?: TestContext): void {
    const { settings, known } = session;
    const log = (line: string) => settings.log(`${flow.name}: ${line}`);
    const note = (line: string) => (context?.diagnostic ? context.diagnostic(line) : log(line));
    if (known.used.size > 0) {
      const reason = `known failure: ${[...known.used].join("; ")}`;
      if (context?.todo) context.todo(reason);
      else log(reason);
    }
    if (result.summary && !session.hasUncaughtError) log(result.summary);
    if (result.reasonNotToSweep)
      note(`${result.reasonNotToSweep}${flow.isSwept ? ", so it was not swept" : ""}`);
    const unswept = this.#flows.filter(
      (each) => !each.isSwept && each.sweep !== false && !findMissing(session, each),
    );
    if (flow === this.#flows.at(-1) && unswept.length > 0) {
      const count = pluralize(unswept.length, "more flow");
      settings.log(`Set SWEEP=all to sweep ${count}, as in a nightly job.`);
    }
  }
}

const createTally = () => ({
  passed: 0,
  failed: 0,
  untested: 0,
  partlyTested: 0,
  notOffered: 0,
  leftOut: 0,
});

/** Throws if the app cannot pay on this version of lnd. Many flows would pass it, as one that refuses. */
async function requireCurrentCalls({ lab }: Session): Promise<void> {
  const problem = lab && (await describeRemovedCalls(lab).catch(() => undefined));
  if (problem) throw new SetupFailure(problem);
}

/** Saves the trace of a flow that has failed, and names the file in its error. */
function attachTrace(error: unknown, { lab, seen }: Session, { name }: PlannedFlow): void {
  const trace = seen.failedTrace ?? (lab && captureTrace(lab));
  if (trace === undefined || !(error instanceof Error) || error instanceof AdapterError) return;
  const { message, stack } = error;
  const value = `${message}\n${saveTrace(trace, `flow ${name}`)}`;
  // An adapter's error may be frozen, or have a getter for its message, as a DOMException does.
  Reflect.defineProperty(error, "message", { value });
  Reflect.set(
    error,
    "stack",
    stack?.replace(message, () => value),
  );
}
