/**
 * Validates the options and arguments of public functions.
 *
 * @example
 * checkOptions("startEtcd", { prot: 1 }, { port: is.port }); // Throws, and suggests "port".
 * @module
 */

export { checkOptions, type OptionTable, suggestName } from "./check-options.ts";
export { convertDurations, type WithDurations } from "./durations.ts";
export { CommandError, InputError, UsageError } from "./errors.ts";
export { parseJson } from "./parse-json.ts";
export { invalidType, outOfRange, type Rule, wrongType } from "./rule.ts";
export * as is from "./rules.ts";
