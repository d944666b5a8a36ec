/**
 * Runs one probe against every node state, using real shells on this machine.
 *
 * @example
 * const { rows } = await truthTable(probe, lab, { clock, random, contract: "serving" });
 *
 * @module
 */

export type { RunLncli } from "./harness/run/run-settings.ts";
export { truthTable } from "./harness/run/truth-table.ts";
export { probePrograms } from "./harness/scripts/real-shell/tools.ts";
