/**
 * Runs one probe against every node state, using real shells on this machine.
 *
 * @example
 * const { rows } = await truthTable(probe, lab, { clock, random, contract: "serving" });
 *
 * @module
 */

export { durationsOf, timeoutFinding } from "./findings/probes/timeout-finding.ts";
export { expectedOf } from "./model/deployment/expectations.ts";
export { slownessOf } from "./play/run/machine-speed.ts";
export {
  type LncliCall,
  ProbeProblem,
  type RunLncli,
  type RunSettings,
  type TruthTableOptions,
} from "./play/run/run-settings.ts";
export { limitOf, truthTable } from "./play/run/truth-table.ts";
export { lndPorts } from "./play/scripts/lnd-addresses.ts";
export { type ProbeProgram, probePrograms } from "./play/scripts/real-shell/tools.ts";
