import type { ClusterPlan } from "../model/cluster/cluster-plan.ts";
import type { PlayedCluster } from "../model/cluster/played-cluster.ts";
import type { PlannedService, PlayedProject } from "../play/services/play-project.ts";
import type { PlayedSupervisor } from "../play/services/play-supervisor.ts";
import type { SupervisorPlan } from "../play/services/supervised-node.ts";

const maxRuns = 100;

/** Keeps the results of runs by their plans: many files say the same, and a fix is compared with the file before it. */
function remembering<Plan extends readonly unknown[], Result>(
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

/** A cluster on Kubernetes through its scenarios. */
export const playCluster = remembering(
  async (plan: ClusterPlan): Promise<PlayedCluster> =>
    (await import("../play/kubernetes/play-cluster.ts")).playCluster(plan),
);

/** `docker compose up`, with its nodes started in order or in the opposite one. */
export const playProject = remembering(
  async (services: readonly PlannedService[], isReversed: boolean): Promise<PlayedProject> =>
    (await import("../play/services/play-project.ts")).playProject(services, isReversed),
);

/** Two nodes under a supervisor. */
export const playSupervisor = remembering(
  async (plan: SupervisorPlan): Promise<PlayedSupervisor> =>
    (await import("../play/services/play-supervisor.ts")).playSupervisor(plan),
);
