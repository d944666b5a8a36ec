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

/** A cluster in the files, and what can be played of it. */
export interface PlannedCluster {
  readonly plan: ClusterPlan;
  /** In the order of the plan. */
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: readonly DisruptionBudget[];
  /** `unknown`: several nodes whose settings are elsewhere, behind a Service. */
  readonly election: ElectionUse;
}

/** A finding about what happened in some parts of the run. */
export interface ExplainedFault {
  readonly scenarios: readonly ScenarioName[];
  readonly finding: Finding;
}

/** A cluster, what happened to it, and why. */
export interface JudgedCluster {
  readonly cluster: PlannedCluster;
  readonly run: PlayedCluster;
  readonly faults: readonly ExplainedFault[];
}

/** The objects of files that are checked together, and their clusters. */
export interface JudgedObjects {
  readonly objects: KubernetesObjects;
  readonly clusters: readonly JudgedCluster[];
}

/** A part of the run. */
export type ScenarioName = "start" | "update" | "standbyDrain" | "leaderDrain" | "traffic";
