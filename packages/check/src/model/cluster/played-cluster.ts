import type { Lane } from "../check-report.ts";

/** What happened to the pods of one workload in a rolling update. */
export interface PlayedUpdate {
  /** Pods that kept the old version, and how many of them waited for the election. */
  readonly left: number;
  readonly standbysLeft: number;
}

/** What happened to an evicted pod. */
export type PlayedDrain = "evicted" | "hangs";

/** The part of a run that belongs to one scenario. */
export interface PlayedScenario {
  readonly lanes: readonly Lane[];
  /** How long clients had no pod that is ready and serves. */
  readonly outageMs: number;
}

/** What happened to a cluster on Kubernetes. Workloads are in the order of the plan. */
export interface PlayedCluster {
  readonly start: PlayedScenario & {
    /** How many pods of each workload were created. */
    readonly created: readonly number[];
    /** For each Service: how many of its pods should get no traffic, and to how many of these it leads. */
    readonly services: readonly { readonly standbys: number; readonly reached: number }[];
    /** How many pods are ready. */
    readonly ready: number;
  };
  readonly update: PlayedScenario & {
    readonly workloads: readonly PlayedUpdate[];
    /** Whether all pods of a workload of several were deleted within a second. */
    readonly isAtOnce: boolean;
    /** How many pods are ready after it. */
    readonly ready: number;
  };
  /** Undefined when there was no standby. */
  readonly standbyDrain: (PlayedScenario & { readonly outcome: PlayedDrain }) | undefined;
  readonly leaderDrain: (PlayedScenario & { readonly outcome: PlayedDrain }) | undefined;
  /** After a SIGKILL of the leader; `isOver` when another pod was ready. */
  readonly failover: (PlayedScenario & { readonly isOver: boolean }) | undefined;
}
