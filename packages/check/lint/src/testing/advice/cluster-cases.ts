import { type AdviceCase, sampleFile } from "./advice-case.ts";
import { healthcheck, kubernetesCluster, readinessCheck } from "./deployments.ts";
import { ready } from "./probe-cases.ts";

export const healthy = healthcheck(readinessCheck);
export const election = "--cluster.enable-leader-election";
export const withFlag = (source: Omit<AdviceCase, "follow">, flag: string) => ({
  ...source,
  text: source.text.replaceAll(`"${election}"`, `"${election}","${flag}"`),
});
export const conf = (...lines: readonly string[]) => ({
  variant: "lnd.conf",
  file: "lnd.conf",
  text: ["cluster.enable-leader-election=true", "cluster.id=a", ...lines, ""].join("\n"),
});

export const cluster = (spec: string, kind = "StatefulSet") =>
  kubernetesCluster(ready, { kind, spec });
export const withObject = (object: string) => kubernetesCluster(ready, { objects: [object] });
/** The advice to replace a workload with a correctly configured StatefulSet. */
export const toStatefulSet = {
  says: ["a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}"],
  edit: kubernetesCluster(ready).text,
};
/** A Deployment whose rolling update replaces the standbys, but never the leader. */
export const leavesLeader = cluster(
  "replicas: 3, strategy: {rollingUpdate: {maxUnavailable: 2}}",
  "Deployment",
);
export const startPost = sampleFile("lnd-start-post.service");
