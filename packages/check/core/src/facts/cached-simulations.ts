import type { ComposeResult, PlannedService } from "../harness/services/simulate-compose.ts";
import type { SupervisorResult } from "../harness/services/simulate-supervisor.ts";
import type { SupervisorPlan } from "../harness/services/supervised-node.ts";
import type {
  MisconfigurationResult,
  MisconfiguredNode,
} from "../harness/simulate-misconfiguration.ts";
import type { ClusterPlan } from "../model/cluster/cluster-plan.ts";
import type { ClusterResult } from "../model/cluster/cluster-result.ts";

const maxCachedRuns = 100;

/** Caches results by their input, since many files describe the same setup and `fix` checks twice. */
function memoize<Plan extends readonly unknown[], Result>(
  simulate: (...plan: Plan) => Promise<Result>,
): (...plan: Plan) => Promise<Result> {
  const runs = new Map<string, Promise<Result>>();
  return (...plan) => {
    const key = JSON.stringify(plan);
    const run = runs.get(key) ?? simulate(...plan);
    if (runs.size >= maxCachedRuns) runs.clear();
    runs.set(key, run);
    return run;
  };
}

export const simulateCluster = memoize(
  async (plan: ClusterPlan): Promise<ClusterResult> =>
    (await import("../harness/kubernetes/simulate-cluster.ts")).simulateCluster(plan),
);

/** Simulates a failover between misconfigured nodes. */
export const simulateMisconfiguration = memoize(
  async (nodes: readonly MisconfiguredNode[]): Promise<MisconfigurationResult> =>
    (await import("../harness/simulate-misconfiguration.ts")).simulateMisconfiguration(nodes),
);

/** Simulates `docker compose up`, starting the nodes in order or in reverse. */
export const simulateCompose = memoize(
  async (services: readonly PlannedService[], isReversed: boolean): Promise<ComposeResult> =>
    (await import("../harness/services/simulate-compose.ts")).simulateCompose(services, isReversed),
);

/** Simulates two nodes under systemd or Docker's restart policy. */
export const simulateSupervisor = memoize(
  async (plan: SupervisorPlan): Promise<SupervisorResult> =>
    (await import("../harness/services/simulate-supervisor.ts")).simulateSupervisor(plan),
);
