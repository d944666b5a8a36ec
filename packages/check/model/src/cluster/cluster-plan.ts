import type { ProbeRole, ProbeTimings } from "../deployment/probe.ts";
import type { ClusterGuard } from "../deployment/watchdog.ts";
import type { DisruptionBudget, Service, Workload } from "../deployment/workload.ts";
import type { CheckContract, HeldState, TruthTable } from "../results/check-report.ts";
import type { KubernetesVersion } from "./kubernetes-version.ts";

/** A probe together with its results. */
export interface PlannedProbe {
  readonly role: Exclude<ProbeRole, "waiter">;
  readonly timings: ProbeTimings;
  /**
   * The lnd states in which it passes, or its truth table. `any leader` means that it queries a
   * proxy in front of all nodes, and passes while any of them serves.
   */
  readonly passes: readonly HeldState[] | TruthTable | "any leader";
}

/** A workload whose pods run lnd. */
export interface PlannedWorkload
  extends Pick<Workload, "replicas" | "control" | "minReadyMs" | "graceMs"> {
  /** The probes of each container, lnd's first. A pod is ready when all of its containers are. */
  readonly containers: readonly (readonly PlannedProbe[])[];
  /** The flags for its nodes' version and election timings. Default: lnd's defaults. */
  readonly flags?: readonly string[];
  /** The time from a pod's deletion until lnd receives SIGTERM. Default: 0. */
  readonly stopDelayMs?: number;
}

/** The parts of a PodDisruptionBudget that the simulation needs. */
export interface PlannedBudget
  extends Pick<DisruptionBudget, "minAvailable" | "maxUnavailable" | "evictsUnready"> {
  /** Indexes of the workloads whose pods it selects. */
  readonly workloads: readonly number[];
}

/** The parts of a Service that the simulation needs. */
export interface PlannedService extends Pick<Service, "publishesNotReady"> {
  /** Indexes of the workloads whose pods it selects. */
  readonly workloads: readonly number[];
}

/**
 * The input for simulating an lnd cluster on Kubernetes. It has no names or positions, so
 * equivalent manifests are simulated only once.
 */
export interface ClusterPlan {
  readonly version: KubernetesVersion;
  readonly contract: CheckContract;
  readonly workloads: readonly PlannedWorkload[];
  readonly budgets: readonly PlannedBudget[];
  readonly services: readonly PlannedService[];
  /** Default: the nodes have no watchdog. */
  readonly guard?: ClusterGuard | undefined;
  /** The round trip between the nodes and etcd, in milliseconds. Default: 0. */
  readonly etcdLatencyMs?: number | undefined;
}
