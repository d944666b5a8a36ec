/**
 * Everything that `leaderlab/contract` exports: checks, contracts, rules and report formats.
 *
 * @example
 * const probe = { command: "timeout 1 lncli state | grep -q SERVER_ACTIVE" };
 * for (const { name, run } of probeContract({ lncli }).cases) test(name, (t) => run(probe, t));
 *
 * @module
 */

export * from "./check/index.ts";
export * from "./contracts/index.ts";
export * from "./harness/over-time/index.ts";
export * from "./lint.ts";
export * from "./report/index.ts";
export * from "./rules/index.ts";
