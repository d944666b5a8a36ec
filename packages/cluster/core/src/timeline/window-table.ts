/**
 * The kinds of window. A window is a period in which an undesirable condition holds. These
 * conditions also occur with real lnd, so they are measured instead of being reported as
 * violations.
 *
 * - `overlap`: two or more nodes are in SERVER_ACTIVE (split brain). Paused nodes do not count.
 * - `noLeader`: no node is serving. The initial startup does not count.
 * - `leaderWithoutKey`: a node acts as the leader although its election key is gone from etcd.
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
