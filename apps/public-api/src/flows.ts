/**
 * The standard flows: ready-made tests of an app that keeps balances for its users.
 *
 * @example
 * const { cases, stop } = flowContract();
 * for (const { name, run } of cases) test(name, (t) => run(adapter, t));
 * after(stop);
 *
 * @module
 */

export type { FeeOperation, Flow, FlowAdapter } from "@leaderlab/flows";
export { flowContract } from "@leaderlab/flows";
