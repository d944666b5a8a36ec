import type {
  EvaluatedCluster,
  JointFacts,
  KubernetesObjects,
  LintSettings,
  ResolvedRoute,
} from "@leaderlab/check-model";
import { simulateCluster } from "../common/cached-simulations.ts";
import type { ResultsByProbe } from "../probes/probe-results.ts";
import { planClusters } from "./cluster-plans.ts";
import { observeRun } from "./observe-run.ts";

/** Simulates each Kubernetes cluster. */
export async function evaluateClusters(
  objects: KubernetesObjects,
  probeResults: ResultsByProbe,
  settings: LintSettings,
  routes: readonly ResolvedRoute[] = [],
): Promise<JointFacts> {
  const internal = routes.flatMap((route) => route.internalServices ?? []);
  const services = objects.services.filter((service) => !internal.includes(service));
  const clusters: EvaluatedCluster[] = [];
  for (const cluster of planClusters({ ...objects, services }, probeResults, settings)) {
    const run = await simulateCluster({ ...cluster.plan, etcdLatencyMs: settings.etcdLatencyMs });
    clusters.push(observeRun(cluster, run, objects));
  }
  return { objects, clusters };
}
