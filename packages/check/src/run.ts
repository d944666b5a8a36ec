/**
 * Runs one probe against every node state, using real shells on this machine.
 *
 * @example
 * const { rows } = await truthTable(probe, lab, { clock, random, contract: "serving" });
 *
 * @module
 */

export { listDurations as durationsOf, timeoutFinding } from "./check/timeout-finding.ts";
export { measureSlowdown as slownessOf } from "./harness/run/machine-speed.ts";
export {
  type LncliCall,
  ProbeProblem,
  type RunLncli,
  type RunSettings,
  type TruthTableOptions,
} from "./harness/run/run-settings.ts";
export { getRunTimeout as limitOf, truthTable } from "./harness/run/truth-table.ts";
export { lndPorts } from "./harness/scripts/lnd-addresses.ts";
export { type ProbeProgram, probePrograms } from "./harness/scripts/real-shell/tools.ts";
export { getExpectedResult as expectedOf } from "./model/deployment/expectations.ts";
