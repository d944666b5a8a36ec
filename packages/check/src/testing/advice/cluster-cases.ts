import { type AdviceCase, sampleFile } from "./advice-case.ts";
import { exec, healthcheck, kubernetesCluster, probe, readinessCheck } from "./deployments.ts";

export const ready = probe(exec(readinessCheck));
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
export const toStatefulSet = {
  says: ["a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}"],
  edit: kubernetesCluster(ready).text,
};
export const leavesLeader = cluster(
  "replicas: 3, strategy: {rollingUpdate: {maxUnavailable: 2}}",
  "Deployment",
);
export const startPost = sampleFile("lnd-start-post.service");
