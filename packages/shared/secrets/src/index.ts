export { createCommandMasker, maskArgument } from "./command-masker.ts";
export { maskValue } from "./mask-value.ts";
export { replaceRanges } from "./ranges.ts";
export { maskSecrets, SecretMasker, secretPlaceholder } from "./secret-masker.ts";
export { isSecretName, mayHoldSecret } from "./secret-names.ts";
