import type { AdviceCase } from "./advice-case.ts";
import {
  composeCluster,
  composeNode,
  exec,
  healthcheck,
  kubernetesCluster,
  kubernetesNode,
  livenessCheck,
  parallel,
  probe,
  readinessCheck,
} from "./deployments.ts";

export const state = "timeout 4 lncli state";
/** A correct Kubernetes readiness probe. */
export const ready = probe(exec(readinessCheck));
export const tcpSocket = "tcpSocket: {port: 10009}";
/** Creates cases for a faulty readiness handler, with `Parallel` and with `OrderedReady` pods. */
export function inKubernetesClusters(handler: string, says = readinessCheck): AdviceCase[] {
  const replacement = [handler, exec(readinessCheck)] as const;
  return [
    { ...kubernetesCluster(probe(handler)), follow: { says: [says], edit: [replacement] } },
    {
      ...kubernetesCluster(probe(handler), { spec: "replicas: 3" }),
      follow: {
        says: [says, "podManagementPolicy: Parallel", "updateStrategy: {type: OnDelete}"],
        edit: [replacement, ["replicas: 3", `replicas: 3, ${parallel}`]],
      },
    },
  ];
}

/** Creates cases for a faulty healthcheck. Compose does not route by health, so a liveness check fixes it. */
function inComposeClusters(script: string): AdviceCase[] {
  const edit = [[healthcheck(script), healthcheck(livenessCheck)]] as const;
  return ["service_started", "service_healthy"].map((condition) => ({
    ...composeCluster(healthcheck(script), condition),
    follow: { says: [livenessCheck], edit },
  }));
}

/** Creates cases for a faulty readiness script on a single node, on Kubernetes and in Compose. */
export function onSingleNodes(script: string, says = readinessCheck): AdviceCase[] {
  const edit = [[JSON.stringify(script), JSON.stringify(readinessCheck)]] as const;
  return [kubernetesNode(probe(exec(script))), composeNode(healthcheck(script))].map((source) => ({
    ...source,
    follow: { says: [says], edit },
  }));
}

export const inClusters = (script: string, says = readinessCheck) => [
  ...inKubernetesClusters(exec(script), says),
  ...inComposeClusters(script),
];

export const everywhere = (script: string, says = readinessCheck) => [
  ...inClusters(script, says),
  ...onSingleNodes(script, says),
];

/** Creates cases in which `leaderlab fix` corrects a readiness script, one for each kind of deployment. */
export const fixedEverywhere = (script: string): AdviceCase[] =>
  [
    kubernetesCluster(probe(exec(script))),
    kubernetesNode(probe(exec(script))),
    composeCluster(healthcheck(script)),
    composeNode(healthcheck(script)),
  ].map((source) => ({ ...source, follow: "fix" }));

/** Creates a case for a faulty liveness or startup handler. */
export function asLiveness(
  handler: string,
  role = "liveness",
  render = kubernetesCluster,
): AdviceCase {
  const source = render(`${ready}, ${probe(handler, role)}`);
  const edit = [[probe(handler, role), probe(exec(livenessCheck), role)]] as const;
  const variant = `the ${role} probe of ${source.variant}`;
  return { ...source, variant, follow: { says: [livenessCheck], edit } };
}

export const script = (text: string) => ({ variant: "a script", file: "wait-for-lnd.sh", text });
export const until = (condition: string) => script(`until ${condition}; do sleep 1; done\n`);
