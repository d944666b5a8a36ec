import type { ClusterPlan } from "../model/cluster/cluster-plan.ts";
import type { PlayedCluster } from "../model/cluster/played-cluster.ts";
import type { PlannedService, PlayedProject } from "../play/services/play-project.ts";
import type { PlayedSupervisor } from "../play/services/play-supervisor.ts";
import type { SupervisorPlan } from "../play/services/supervised-node.ts";

const maxRuns = 100;

/**
 * Caches simulation results by their input. Many files describe the same setup, and `fix` checks a
 * file twice.
 */
function memoize<Plan extends readonly unknown[], Result>(
  play: (...plan: Plan) => Promise<Result>,
): (...plan: Plan) => Promise<Result> {
  const runs = new Map<string, Promise<Result>>();
  return (...plan) => {
    const key = JSON.stringify(plan);
    const run = runs.get(key) ?? play(...plan);
    if (runs.size >= maxRuns) runs.clear();
    runs.set(key, run);
    return run;
  };
}

/** Runs a cluster through the Kubernetes scenarios. */
export const playCluster = memoize(
  async (plan: ClusterPlan): Promise<PlayedCluster> =>
    (await import("../play/kubernetes/play-cluster.ts")).playCluster(plan),
);

/** Simulates `docker compose up`, starting the nodes in order or in reverse. */
export const playProject = memoize(
  async (services: readonly PlannedService[], isReversed: boolean): Promise<PlayedProject> =>
    (await import("../play/services/play-project.ts")).playProject(services, isReversed),
);

/** Simulates two nodes under systemd or Docker's restart policy. */
export const playSupervisor = memoize(
  async (plan: SupervisorPlan): Promise<PlayedSupervisor> =>
    (await import("../play/services/play-supervisor.ts")).playSupervisor(plan),
);
