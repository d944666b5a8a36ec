import type { Lane } from "../check-report.ts";

/** What happened to the pods of one workload in a rolling update. */
export interface PlayedUpdate {
  /** Number of pods that kept the old version. `standbysLeft` counts the standbys among them. */
  readonly left: number;
  readonly standbysLeft: number;
}

/** What happened to an evicted pod. */
export type PlayedDrain = "evicted" | "hangs";

/** The results of one scenario. */
export interface PlayedScenario {
  readonly lanes: readonly Lane[];
  /** Total time without a pod that was both ready and serving. */
  readonly outageMs: number;
}

/**
 * The results of simulating a cluster on Kubernetes. Workloads are in the same order as in the
 * plan.
 */
export interface PlayedCluster {
  readonly start: PlayedScenario & {
    /** Number of pods created for each workload. */
    readonly created: readonly number[];
    /**
     * For each Service: the number of its pods that are standbys, and how many of those are among
     * its endpoints.
     */
    readonly services: readonly { readonly standbys: number; readonly reached: number }[];
    /** Number of ready pods. */
    readonly ready: number;
  };
  readonly update: PlayedScenario & {
    readonly workloads: readonly PlayedUpdate[];
    /** Whether all pods of a multi-replica workload were deleted within one second. */
    readonly isAtOnce: boolean;
    /** Number of ready pods after the update. */
    readonly ready: number;
  };
  /** Undefined if there was no standby. */
  readonly standbyDrain: (PlayedScenario & { readonly outcome: PlayedDrain }) | undefined;
  readonly leaderDrain: (PlayedScenario & { readonly outcome: PlayedDrain }) | undefined;
  /**
   * The result of killing the leader with SIGKILL. `isOver` is true if another pod became ready.
   */
  readonly failover: (PlayedScenario & { readonly isOver: boolean }) | undefined;
}
