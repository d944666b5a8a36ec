import { lndStates } from "@leaderlab/lnd-timing";

/**
 * The states in which a simulated node can be held for a test: lnd's own states, followed by the
 * failure modes that a probe can encounter.
 */
export const heldStates = [
  ...lndStates,
  "migrating",
  "nothing-listening",
  "hanging",
  "stopped-leader",
  "tls-changed",
  "garbage",
  "slow",
  /** SERVER_ACTIVE, but behind the chain. Only the `synced` contract has an expectation for it. */
  "syncing",
] as const;

/** A state in which a simulated node can be held. */
export type HeldState = (typeof heldStates)[number];
