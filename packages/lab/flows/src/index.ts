/**
 * The standard flows: ready-made tests of an app that keeps balances for its users, or is an escrow.
 *
 * @module
 */

export { flowContract } from "./flow-contract.ts";
export type { FeeOperation, FlowAdapter } from "./model/adapter.ts";
export type { Flow } from "./model/flow.ts";
