import type { ClusterPlan, ClusterResult } from "@leaderlab/check-model";
import type {
  ComposeResult,
  MisconfigurationResult,
  MisconfiguredNode,
  PlannedService,
  SupervisorPlan,
  SupervisorResult,
} from "@leaderlab/check-orchestrators";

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
    (await import("@leaderlab/check-orchestrators/simulate-cluster")).simulateCluster(plan),
);

/** Simulates a failover between misconfigured nodes. */
export const simulateMisconfiguration = memoize(
  async (nodes: readonly MisconfiguredNode[]): Promise<MisconfigurationResult> =>
    (
      await import("@leaderlab/check-orchestrators/simulate-misconfiguration")
    ).simulateMisconfiguration(nodes),
);

/** Simulates `docker compose up`, starting the nodes in order or in reverse. */
export const simulateCompose = memoize(
  async (services: readonly PlannedService[], isReversed: boolean): Promise<ComposeResult> =>
    (await import("@leaderlab/check-orchestrators/simulate-compose")).simulateCompose(
      services,
      isReversed,
    ),
);

/** Simulates two nodes under systemd or Docker's restart policy. */
export const simulateSupervisor = memoize(
  async (plan: SupervisorPlan): Promise<SupervisorResult> =>
    (await import("@leaderlab/check-orchestrators/simulate-supervisor")).simulateSupervisor(plan),
);
