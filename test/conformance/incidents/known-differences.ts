/**
 * The incidents whose prediction differs from every recording, each with its cause. The test fails if
 * an entry is missing or no longer true, and `npm run gen` counts them for docs/fidelity.md.
 */
export const knownDifferences: Readonly<Record<string, string>> = {
  "x-postgres-down-at-takeover":
    "A tie: both nodes restart within the same 0.1 s, and either can win the election. The other one wins in the simulation.",
  "x-stop-while-starting":
    "After SIGTERM while the wallet loads, the recorded development build exits with 0 or 1 at random, and both recordings have 1. Every release exits with 0.",
};
