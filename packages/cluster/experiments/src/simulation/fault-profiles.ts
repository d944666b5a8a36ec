/**
 * The fault profiles that a simulation can use:
 *
 * - `none` injects no faults.
 * - `failovers` kills the leader every ten minutes and restarts it a minute later.
 * - `chaos` continuously injects overlapping crashes, stops and faults of every kind.
 */
export const faultProfiles = ["none", "failovers", "chaos"] as const;

/** The name of a profile. */
export type FaultProfile = (typeof faultProfiles)[number];
