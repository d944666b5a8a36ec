/**
 * The incidents whose prediction differs from every recording, each with its cause. The test fails if
 * an entry is missing or no longer true, and `npm run gen` copies the list to docs/fidelity.md.
 */
export const knownDifferences: Readonly<Record<string, string>> = {};
