import type { EtcdSample, TraceRecord } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import type { Safeguards } from "./safeguards.ts";

/**
 * A run as the player shows it: its events, and what they do not reveal. A link is simulated into
 * one, and a saved file, a quiz and a lesson each hold one. Pass it on whole, so that nothing is lost.
 */
export interface Run {
  readonly events: readonly TimelineEvent[];
  /** The time up to which the events are known. */
  readonly nowMs: number;
  readonly ttlMs: number;
  /** Undefined if they are unknown, as in the recordings of early releases. */
  readonly safeguards: Safeguards | undefined;
  /** Whether it is a single node without etcd. */
  readonly isStandalone?: boolean;
  /** The mechanism behind the events. Only a lesson's simulation has it. */
  readonly trace?: readonly TraceRecord[];
  /** The contents of etcd over time. If it is set, etcd's clients are drawn instead of lnd nodes. */
  readonly etcdTrace?: readonly EtcdSample[];
}

/** How far a run has been played, and the time on screen, which may be earlier. */
export interface RunPosition {
  readonly presentMs: number;
  readonly cursorMs: number;
}
