import type { Lane } from "../results/check-report.ts";

/** What happened to the pods of one workload in a rolling update. */
export interface UpdateResult {
  /** Number of pods that kept the old version. `outdatedStandbys` counts the standbys among them. */
  readonly outdatedPods: number;
  readonly outdatedStandbys: number;
}

/** What happened to an evicted pod. */
export type DrainOutcome = "evicted" | "hangs";

export interface ScenarioResult {
  readonly lanes: readonly Lane[];
  readonly outageMs: number;
}

/** The results of simulating a cluster on Kubernetes. Workloads are in the order of the plan. */
export interface ClusterResult {
  readonly start: ScenarioResult & {
    readonly created: readonly number[];
    /** For each Service, how many standbys it selects, and how many of them are its endpoints. */
    readonly services: readonly { readonly standbys: number; readonly reached: number }[];
    readonly ready: number;
  };
  readonly update: ScenarioResult & {
    readonly workloads: readonly UpdateResult[];
    /** Whether all pods of a multi-replica workload were deleted within one second. */
    readonly replacedAllAtOnce: boolean;
    /** Number of ready pods once the cluster has settled after the update. */
    readonly ready: number;
  };
  /** Undefined if there was no standby. */
  readonly standbyDrain: (ScenarioResult & { readonly outcome: DrainOutcome }) | undefined;
  readonly leaderDrain: (ScenarioResult & { readonly outcome: DrainOutcome }) | undefined;
  /** The result of a crash of the leader's lnd alone. It is simulated only with the handover. */
  readonly crash?: ClusterResult["failover"];
  /** The result of killing the leader's whole pod. It has recovered if another pod became ready. */
  readonly failover: (ScenarioResult & { readonly hasRecovered: boolean }) | undefined;
  /**
   * The result of draining every Kubernetes node in turn, as a node pool's upgrade does. `hasRecovered` is
   * true if every pod was evicted, and a leader was then ready. Undefined unless both single drains
   * and the failover succeeded.
   */
  readonly poolDrain: (ScenarioResult & { readonly hasRecovered: boolean }) | undefined;
}
