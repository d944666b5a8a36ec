import type { CheckRule } from "../rule.ts";
import { atObject } from "./objects.ts";

/** ROLLOUT008: deployment tools take an unready standby for an unfinished rollout. */
export const neverAllReady: CheckRule = {
  id: "ROLLOUT008",
  family: "rollout",
  impact: { consequence: "unavoidable" },
  title: "tools that wait for all pods to be ready",
  reason:
    "kubectl rollout status, helm --wait and Argo CD wait until every pod is ready, and standbys never are. After progressDeadlineSeconds Kubernetes also reports that a Deployment makes no progress, and does nothing else.",
  advice:
    "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}, and wait for one ready pod: `kubectl wait --for=jsonpath='{.status.readyReplicas}'=1 statefulset/<name>`.",
  example: {
    wrong: "helm upgrade lnd ./chart --wait",
    right:
      "helm upgrade lnd ./chart\nkubectl wait --for=jsonpath='{.status.readyReplicas}'=1 statefulset/lnd",
  },
  check: {
    *cluster({ cluster, run, rollouts }) {
      const pods = cluster.workloads.reduce((sum, { replicas }) => sum + replicas, 0);
      const unready = pods - run.update.ready;
      for (const { workload, update } of rollouts) {
        const { control } = workload;
        const isAutomatic = control.kind !== "plain" && control.update !== "OnDelete";
        if (unready === 0 || !isAutomatic || update === "stuck") continue;
        yield {
          ...atObject(workload),
          scenarios: ["update"],
          message: `${unready} of ${pods} pods are not ready after an update, so tools that wait for all of them time out`,
        };
      }
    },
  },
};
