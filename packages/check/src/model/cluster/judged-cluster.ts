import type { ElectionUse } from "../deployment/election.ts";
import type {
  DisruptionBudget,
  KubernetesObjects,
  Service,
  Workload,
} from "../deployment/workload.ts";
import type { Finding } from "../finding.ts";
import type { ClusterPlan } from "./cluster-plan.ts";
import type { PlayedCluster } from "./played-cluster.ts";

/** A cluster found in the manifests, with the plan for simulating it. */
export interface PlannedCluster {
  readonly plan: ClusterPlan;
  /** In the same order as in the plan. */
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: readonly DisruptionBudget[];
  /**
   * `unknown` means that several nodes are behind a Service, but their configuration is not in the
   * files.
   */
  readonly election: ElectionUse;
}

/** A finding, and the scenarios whose failure it explains. */
export interface ExplainedFault {
  readonly scenarios: readonly ScenarioName[];
  readonly finding: Finding;
}

/** A cluster, its simulated run, and the findings that explain that run. */
export interface JudgedCluster {
  readonly cluster: PlannedCluster;
  readonly run: PlayedCluster;
  readonly faults: readonly ExplainedFault[];
}

/** The objects of all files that are checked together, and the clusters that they form. */
export interface JudgedObjects {
  readonly objects: KubernetesObjects;
  readonly clusters: readonly JudgedCluster[];
}

/** A phase of a simulated run. */
export type ScenarioName = "start" | "update" | "standbyDrain" | "leaderDrain" | "traffic";
