/**
 * Conditions that also occur with the real lnd, and are therefore measured and not violations:
 *
 * - `overlap`: two or more nodes serve (SERVER_ACTIVE). A paused process does not answer, so it does not count.
 * - `noLeader`: no node serves, after one did.
 * - `leaderWithoutKey`: a node leads whose key is not in etcd, for example after an etcd outage longer than the TTL.
 */
export const windowNames = ["overlap", "noLeader", "leaderWithoutKey"] as const;

/** The name of such a condition. */
export type WindowName = (typeof windowNames)[number];

/** A finished window. */
export interface ClosedWindow {
  readonly window: WindowName;
  /** The nodes concerned: those that served, or led without a key; empty for `noLeader`. */
  readonly nodes: readonly string[];
  readonly durationMs: number;
}
