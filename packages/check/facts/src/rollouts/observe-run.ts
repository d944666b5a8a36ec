import {
  type ClusterResult,
  clientServices,
  type EvaluatedCluster,
  type KubernetesObjects,
  type PlannedCluster,
  type Workload,
  type WorkloadRollout,
} from "@leaderlab/check-model";

/** Summarizes what a simulation did to each workload, drain and Service. */
export function observeRun(
  cluster: PlannedCluster,
  run: ClusterResult,
  objects: KubernetesObjects,
): EvaluatedCluster {
  const emptyResult = { cluster, run, rollouts: [], hangingDrains: [], traffic: [] };
  // Without a ready pod, the run shows only that a probe is wrong.
  if (run.start.ready === 0) return emptyResult;
  const traffic = cluster.services.map((service, index) => {
    const { standbys = 0, reached = 0 } = run.start.services[index] ?? {};
    const hasReadyStandbys = reached > 0 && !service.publishesNotReady;
    const isUnprobed = (workload: Workload) =>
      clientServices(workload, objects).includes(service) && !hasReadiness(workload);
    const unprobed = hasReadyStandbys ? cluster.workloads.filter(isUnprobed) : [];
    return { service, standbys, reached, unprobed };
  });
  // Adding a missing readiness probe changes how pods are replaced, so this rollout would mislead.
  const lacksProbe = traffic.some(({ unprobed }) => unprobed.length > 0);
  if (cluster.election !== "yes" || lacksProbe) return { ...emptyResult, traffic };
  const drains = ["standbyDrain", "leaderDrain"] as const;
  return {
    cluster,
    run,
    traffic,
    rollouts: cluster.workloads.map((workload, index) => observeRollout(workload, index, run)),
    hangingDrains: drains.filter((name) => run[name]?.outcome === "hangs"),
  };
}

function observeRollout(workload: Workload, index: number, run: ClusterResult): WorkloadRollout {
  const { outdatedPods = 0, outdatedStandbys = 0 } = run.update.workloads[index] ?? {};
  const pods = { workload, outdatedPods, createdPods: run.start.created[index] ?? 0 };
  if (workload.control.kind === "plain") return { ...pods, update: "none" };
  if (outdatedPods === 0) return { ...pods, update: "finished" };
  const isStuck = outdatedStandbys > 0 || outdatedPods === workload.replicas;
  return { ...pods, update: isStuck ? "stuck" : "keeps leader" };
}

const hasReadiness = ({ containers }: Workload) =>
  containers.some(({ probes, proxied }) =>
    [...probes.map(({ probe }) => probe), ...proxied].some(({ role }) => role === "readiness"),
  );
