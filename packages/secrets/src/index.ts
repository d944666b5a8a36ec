/**
 * Finds passwords, tokens, macaroons and seeds in text, and masks them.
 *
 * @example
 * maskSecrets("postgres://lnd:hunter2@db/lnd"); // "postgres://lnd:***@db/lnd"
 * @module
 */
export { createCommandMasker, maskArgument } from "./command-masker.ts";
export { maskValue } from "./mask-value.ts";
export { type Range, replaceRanges } from "./ranges.ts";
export { type MaskOptions, maskSecrets, SecretMasker, secretPlaceholder } from "./secret-masker.ts";
export { isSecretName, mayHoldSecret } from "./secret-names.ts";
