/**
 * Runs one probe against every node state, using real shells on this machine.
 *
 * @example
 * const { rows } = await truthTable(probe, lab, { clock, random, contract: "serving" });
 *
 * @module
 */

export { listDurations, timeoutFinding } from "./check/timeout-finding.ts";
export { measureSlowdown } from "./harness/run/machine-speed.ts";
export {
  type LncliCall,
  ProbeError,
  type RunLncli,
  type RunSettings,
  type TruthTableOptions,
} from "./harness/run/run-settings.ts";
export { getRunTimeout, truthTable } from "./harness/run/truth-table.ts";
export { lndPorts } from "./harness/scripts/lnd-addresses.ts";
export { type ProbeProgram, probePrograms } from "./harness/scripts/real-shell/tools.ts";
export { getExpectedResult } from "./model/deployment/expectations.ts";
