/**
 * Conditions that also occur with the real lnd, and are therefore measured and not violations:
 *
 * - `overlap`: two or more nodes serve (SERVER_ACTIVE). A paused process does not answer, so it does not count.
 * - `noLeader`: no node serves, after one did.
 * - `leaderWithoutKey`: a node leads whose key is not in etcd, for example after an etcd outage longer than the TTL.
 */
export const windowNames = ["overlap", "noLeader", "leaderWithoutKey"] as const;

/** A kind of window: a period during which one of these conditions holds. */
export type WindowName = (typeof windowNames)[number];

/** A window that has ended. */
export interface ClosedWindow {
  readonly window: WindowName;
  /** The nodes that were serving, or that led without a key. Empty for `noLeader`. */
  readonly nodes: readonly string[];
  readonly durationMs: number;
}
