import type { Deployment } from "./deployment.ts";
import { joinInfrastructure } from "./infrastructure.ts";
import type { KubernetesObjects } from "./workload.ts";

/** Merges the contents of several files that describe one deployment, such as a folder of manifests. */
export function joinDeployments(deployments: readonly Deployment[]): Deployment {
  const objects = deployments.flatMap(({ kubernetes }) => kubernetes ?? []);
  const hosts = deployments.flatMap((item) => item.hosts ?? []);
  const pools = deployments.flatMap((item) => item.pools ?? []);
  const infrastructure = deployments.flatMap((item) => item.infrastructure ?? []);
  return {
    containers: deployments.flatMap(({ containers }) => containers),
    notices: deployments.flatMap(({ notices }) => notices),
    unjudged: deployments.flatMap(({ unjudged = [] }) => unjudged),
    nodes: deployments.flatMap(({ nodes = [] }) => nodes),
    ...(infrastructure.length > 0 && { infrastructure: joinInfrastructure(infrastructure) }),
    ...(hosts.length > 0 && { hosts }),
    ...(pools.length > 0 && { pools }),
    ...(objects.length > 0 && { kubernetes: joinObjects(objects) }),
  };
}

function joinObjects(all: readonly KubernetesObjects[]): KubernetesObjects {
  return {
    workloads: all.flatMap(({ workloads }) => workloads),
    services: all.flatMap(({ services }) => services),
    budgets: all.flatMap(({ budgets }) => budgets),
    settings: new Map(all.flatMap(({ settings }) => [...settings])),
  };
}
