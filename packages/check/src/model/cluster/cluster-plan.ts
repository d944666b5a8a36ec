import type { CheckContract, HeldState, TruthTable } from "../check-report.ts";
import type { ProbeRole, ProbeTimings } from "../deployment/probe.ts";
import type { DisruptionBudget, Service, Workload } from "../deployment/workload.ts";
import type { KubernetesVersion } from "./kubernetes-version.ts";

/** What a kubelet knows of a probe. */
export interface TimedProbe {
  readonly role: Exclude<ProbeRole, "waiter">;
  readonly timings: ProbeTimings;
}

/** One probe, with its results. */
export interface PlannedProbe extends TimedProbe {
  /**
   * The states of lnd in which it passes, or what was measured in each. `any leader`: it asks a proxy that knows all
   * nodes, and passes while one of them serves.
   */
  readonly passes: readonly HeldState[] | TruthTable | "any leader";
}

/** A workload whose pods run lnd. */
export interface PlannedWorkload
  extends Pick<Workload, "replicas" | "control" | "minReadyMs" | "graceMs"> {
  /** The probes of each container; the first container is lnd. A pod is ready when all of its containers are. */
  readonly containers: readonly (readonly PlannedProbe[])[];
}

/** A PodDisruptionBudget. */
export interface PlannedBudget
  extends Pick<DisruptionBudget, "minAvailable" | "maxUnavailable" | "evictsUnready"> {
  /** The workloads whose pods it selects, by their index. */
  readonly workloads: readonly number[];
}

/** A Service; a headless one gives pods their DNS names. */
export interface PlannedService extends Pick<Service, "publishesNotReady"> {
  /** The workloads whose pods it selects, by their index. */
  readonly workloads: readonly number[];
}

/**
 * A cluster of lnds on Kubernetes, as far as it can be played. It has neither names nor positions, so two manifests
 * that say the same are played once.
 */
export interface ClusterPlan {
  readonly version: KubernetesVersion;
  readonly contract: CheckContract;
  readonly workloads: readonly PlannedWorkload[];
  readonly budgets: readonly PlannedBudget[];
  readonly services: readonly PlannedService[];
}
