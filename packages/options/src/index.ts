/**
 * Detects mistyped option names.
 *
 * @example
 * checkOptions("startEtcd", { prot: 1 }, { port: true }); // Throws, and suggests "port".
 * @module
 */
export { checkOptions, type OptionTable } from "./check-options.ts";
export { nearest } from "./near-names.ts";
