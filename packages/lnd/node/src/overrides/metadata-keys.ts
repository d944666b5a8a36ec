import type { Call } from "@leaderlab/rpc";

/**
 * The metadata key that marks leaderlab's own calls, which are neither counted nor recorded. With
 * the value `true` they also skip `callDelayMs`; calls that measure a node use `probe`.
 */
export const setupCallKey = "leaderlab-setup";

/** The metadata key of leaderlab's own clients, such as its lncli. They are recorded, but are not the app. */
export const labClientKey = "leaderlab-client";

/** Marks the GenSeed and InitWallet of a wallet whose seed nobody keeps, so that they skip scrypt. */
export const discardedSeedKey = "leaderlab-discarded-seed";

/** Whether a call comes from the user's app, and not from the lab or one of its clients. */
export function isAppCall(call: Call): boolean {
  return call.metadata(setupCallKey).length + call.metadata(labClientKey).length === 0;
}
