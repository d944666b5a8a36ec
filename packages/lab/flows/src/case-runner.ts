import { pluralize } from "@leaderlab/text";
import pLimit from "p-limit";
import { describeRemovedCalls } from "./harness/flow-lab.ts";
import { Session } from "./harness/session.ts";
import type { PlannedFlow } from "./list-flows.ts";
import { AdapterError, checkAdapter, type FlowAdapter } from "./model/adapter.ts";
import { readMessage } from "./model/failure.ts";
import { readSettings } from "./model/settings.ts";
import type { TestContext } from "./model/test-context.ts";
import { type FlowResult, runFlow, SetupFailure } from "./run-flow.ts";

/** Runs the cases of one contract, one at a time, and reports their results to the test runner. */
export class CaseRunner {
  readonly #flows: readonly PlannedFlow[];
  readonly #queue = pLimit(1);
  #session: Session | undefined;
  /** The error that keeps every flow from running with an adapter, and the flow that has reported it. */
  #broken: { readonly adapter: unknown; readonly flow: string; readonly error: Error } | undefined;
  #stopCount = 0;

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
      await this.#run(flow, adapter, context).catch((error) => {
        if (error instanceof AdapterError || error instanceof SetupFailure)
          this.#broken = { adapter, flow: flow.name, error };
        throw error;
      });
    });
  }

  async stop(): Promise<void> {
    this.#stopCount += 1;
    await this.#session?.close();
  }

  async #run(flow: PlannedFlow, adapter: FlowAdapter, context: TestContext | undefined) {
    const session = await this.#getSession(adapter);
    const log = (line: string) => session.settings.log(`${flow.name}: ${line}`);
    if (session.settings.skip.includes(flow.name)) {
      const reason = "it is in settings.skip";
      return void (context?.skip ? context.skip(reason) : log(`skipped, because ${reason}`));
    }
    const close = () => void session.close().catch(() => {});
    context?.signal?.addEventListener("abort", close);
    session.known.reset();
    try {
      const result = await runFlow(session, flow, log).finally(() => requireCurrentCalls(session));
      context?.signal?.throwIfAborted();
      this.#report(flow, result, session, context);
    } catch (error) {
      if (defersReasons(context) && !context?.signal?.aborted)
        log(`Failure: ${readMessage(error)}`);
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
    const unswept = this.#flows.filter(({ isSwept, sweep }) => !isSwept && sweep !== false);
    if (flow === this.#flows.at(-1) && unswept.length > 0) {
      const count = pluralize(unswept.length, "more flow");
      settings.log(`Set SWEEP=all to sweep ${count}, as in a nightly job.`);
    }
  }
}

/** Most test runners say why a test has failed only after all tests, and never after Ctrl-C. */
function defersReasons(context: TestContext | undefined): boolean {
  const isNodeTest = context?.diagnostic !== undefined;
  return !isNodeTest || Number.parseInt(process.versions.node, 10) >= 22;
}

/** Throws if the app cannot pay on this version of lnd. Many flows would pass it, as one that refuses. */
async function requireCurrentCalls({ lab }: Session): Promise<void> {
  const problem = lab && (await describeRemovedCalls(lab).catch(() => undefined));
  if (problem) throw new SetupFailure(problem);
}
