/**
 * Validates the options and arguments of public functions.
 *
 * @example
 * checkOptions("startEtcd", { prot: 1 }, { port: is.port }); // Throws, and suggests "port".
 * @module
 */

export { checkOptions, type OptionTable } from "./check-options.ts";
export { convertDurations, type WithDurations } from "./durations.ts";
export { CommandError, InputError, UsageError } from "./errors.ts";
export { formatCommand, program } from "./format-command.ts";
export { formatEnvLine, needsEnvEscapes } from "./format-env-line.ts";
export { formatTable } from "./format-table.ts";
export { groupBy } from "./group-by.ts";
export { nearest } from "./near-names.ts";
export { parseJson } from "./parse-json.ts";
export { inflect, pluralize } from "./pluralize.ts";
export { quoteForShell, singleQuote } from "./quote-for-shell.ts";
export { formatInput, hasSecret, maskMessage, quoteInput, quoteValue } from "./quote-input.ts";
export { invalidType, outOfRange, type Rule, wrongType } from "./rule.ts";
export * as is from "./rules.ts";
export { visibleLines, visibleText } from "./visible-text.ts";
export { displayWidth, wrapText } from "./wrap-text.ts";
