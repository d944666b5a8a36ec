import { checkOptions, is } from "@leaderlab/options";
import { CaseRunner } from "./case-runner.ts";
import { listFlows } from "./list-flows.ts";
import type { FlowAdapter } from "./model/adapter.ts";
import type { Flow } from "./model/flow.ts";
import type { TestContext } from "./model/test-context.ts";

/** The options of `flowContract`. */
export interface FlowContractOptions {
  /** Flows of your own, by name. One with the name of a standard flow replaces that. */
  readonly flows?: Readonly<Record<string, Flow>>;
}

/** A list of test cases. leaderlab depends on no test runner, so loop over them in yours. */
export interface FlowContract {
  readonly name: string;
  readonly cases: readonly {
    readonly id: string;
    /** The flow's name, for use as a test title. */
    readonly name: string;
    /**
     * Resolves if the flow passes. Pass the test's `context` from node:test or Vitest, so that a flow
     * can be skipped, and a broken setup is only one failure.
     */
    run(adapter: FlowAdapter, context?: TestContext): Promise<void>;
  }[];
  /**
   * Stops the lab and the app that the cases share. Call it after the last test. It rejects if every
   * flow was skipped.
   */
  stop(): Promise<void>;
}

/**
 * Returns the standard flows as test cases for an app that keeps balances or an escrow. Each case runs
 * its flow without faults, and the plain deposits, withdrawals and trades are then swept. Set the
 * environment variable `SWEEP` to `all` or `none` to change that.
 *
 * @example
 * const { cases, stop } = flowContract();
 * for (const { name, run } of cases) test(name, (t) => run(adapter, t));
 * after(stop);
 */
export function flowContract(options: FlowContractOptions = {}): FlowContract {
  const given = checkOptions<FlowContractOptions>("flowContract", options, { flows: is.object });
  const flows = listFlows(given.flows ?? {}, process.env["SWEEP"] ?? "");
  const runner = new CaseRunner(flows);
  return {
    name: "an app that keeps balances",
    cases: flows.map((flow) => ({
      id: `flows/${flow.name}`,
      name: flow.name,
      // The rest parameter keeps `run.length` at 1. Jest would treat a second parameter as a `done` callback.
      run: (adapter, ...[context]) => runner.run(flow, adapter, context),
    })),
    stop: () => runner.stop(),
  };
}
