import type { JudgedCluster, JudgedObjects } from "../../model/cluster/judged-cluster.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import type { ReadProbe } from "../../model/deployment/read-probe.ts";
import type { KubernetesObjects, Workload } from "../../model/deployment/workload.ts";
import type { Linted, LintSettings } from "../../model/file-kind.ts";
import { playCluster } from "../play-once.ts";
import type { PlayedProbe } from "../probes/played-probe.ts";
import { clusterPlans } from "./cluster-plans.ts";
import { explainRun } from "./explain-run.ts";
import { buildVerdicts, summarizeSurvival } from "./verdicts.ts";

/** Simulates each Kubernetes cluster and converts its problems into findings. */
export async function judgeClusters(
  objects: KubernetesObjects,
  played: ReadonlyMap<ReadProbe, PlayedProbe>,
  settings: LintSettings,
): Promise<JudgedObjects> {
  const clusters: JudgedCluster[] = [];
  for (const cluster of clusterPlans(objects, played, settings)) {
    const run = await playCluster(cluster.plan);
    clusters.push({ cluster, run, faults: explainRun(cluster, run, objects) });
  }
  return { objects, clusters };
}

/** Selects the results for one file: those of the clusters whose first workload it defines. */
export function judgeRollouts(
  { kubernetes }: Deployment,
  { objects, clusters }: JudgedObjects,
): Required<Pick<Linted, "findings" | "judged" | "scenarios" | "survivals">> {
  const isOwn = ({ position }: Workload) =>
    kubernetes?.workloads.some((item) => item.position.file === position.file) === true;
  const results = clusters.filter(({ cluster }) => cluster.workloads.slice(0, 1).some(isOwn));
  // A Service or disruption budget in its own file counts as checked along with the pods it
  // selects.
  const isPart = objects !== kubernetes && objects.workloads.length > 0;
  const parts = isPart ? [...(kubernetes?.services ?? []), ...(kubernetes?.budgets ?? [])] : [];
  const elected = results.filter(({ cluster }) => cluster.election === "yes");
  const proxied = kubernetes?.workloads.flatMap(({ containers }) =>
    containers.flatMap((container) => container.proxied),
  );
  return {
    judged: results.length + parts.length + (proxied?.length ?? 0),
    findings: results.flatMap(({ faults }) => faults.map(({ finding }) => finding)),
    scenarios: elected.flatMap(({ cluster, run, faults }) => buildVerdicts(cluster, run, faults)),
    survivals: elected.map(({ cluster, run, faults }) => summarizeSurvival(cluster, run, faults)),
  };
}
