import type { Rule } from "../../model/rule.ts";

/** Rules for problems found by simulating a cluster on Kubernetes. */
export const rolloutRules = {
  ROLLOUT001: {
    family: "rollout",
    severity: "error",
    title: "pods that are never created",
    reason:
      "By default a StatefulSet creates a pod only when the one before it is ready. If only the leader is ready, the second pod waits as a standby, and there is never a third one.",
    advice:
      "Set podManagementPolicy: Parallel, and updateStrategy: {type: OnDelete}. An existing StatefulSet has to be deleted with --cascade=orphan for that, and created again.",
    example: {
      wrong: "kind: StatefulSet\nspec: {replicas: 3}",
      right:
        "kind: StatefulSet\nspec: {replicas: 3, podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}}",
    },
  },
  ROLLOUT002: {
    family: "rollout",
    severity: "error",
    title: "a rolling update that never finishes",
    reason:
      "A rolling update waits for each new pod to be ready. If only the leader is ready, a new pod is a standby: it waits for the old leader's lease, and the old leader's pod stays until the new one is ready.",
    advice:
      "For a StatefulSet, set podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}; then delete the standbys' pods, and the leader's last. For a Deployment of one pod, set strategy: {type: Recreate}.",
    example: {
      wrong: "kind: Deployment\nspec: {replicas: 1}",
      right: "kind: Deployment\nspec: {replicas: 1, strategy: {type: Recreate}}",
    },
  },
  ROLLOUT003: {
    family: "rollout",
    severity: "warning",
    title: "a rolling update that leaves the leader's pod",
    reason:
      "The update replaces every standby, and then waits for one of them to be ready. That only happens when the old leader is gone.",
    advice:
      "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}. Until then, delete the leader's pod one session TTL after all others are replaced: a stopped standby keeps its place in the election's queue until its session has expired.",
    example: {
      wrong: "kubectl apply -f lnd.yaml && kubectl rollout status deployment/lnd",
      right: "kubectl apply -f lnd.yaml; sleep 120; kubectl delete pod POD-OF-THE-LEADER",
    },
  },
  ROLLOUT004: {
    family: "rollout",
    severity: "warning",
    title: "an update that stops the whole cluster",
    reason:
      "If all pods are replaced within one session TTL, the new pods wait in the election queue behind the old pods' keys, which remain until their leases expire. That takes up to one TTL, 90 s by default.",
    advice:
      "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}, and replace the standbys first and the leader's pod at least one session TTL later. Where standbys are ready, set minReadySeconds to the session TTL plus 10 instead.",
    example: {
      wrong: "updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}",
      right: "updateStrategy: {type: OnDelete}",
    },
  },
  ROLLOUT005: {
    family: "rollout",
    severity: "error",
    title: "a drain that never finishes",
    reason:
      "A disruption budget counts pods that are ready. If only the leader is ready, a budget that asks for one ready pod never lets the leader's be evicted, and one that asks for more blocks the standbys too: kubectl drain retries forever.",
    advice:
      "Remove the PodDisruptionBudget, or set maxUnavailable: 100%: a standby takes over when the leader is evicted.",
    example: {
      wrong: "kind: PodDisruptionBudget\nspec: {maxUnavailable: 1}",
      right: "kind: PodDisruptionBudget\nspec: {maxUnavailable: 100%}",
    },
  },
  ROLLOUT006: {
    family: "rollout",
    severity: "error",
    title: "a Service that sends clients to standbys",
    reason:
      "With publishNotReadyAddresses a Service sends clients to every pod that runs, whatever its readiness probe says. Standbys refuse almost every call.",
    advice:
      "Remove publishNotReadyAddresses from the Service that clients use. Give the pods their DNS names with another one that has clusterIP: None.",
    example: {
      wrong: "kind: Service\nspec: {publishNotReadyAddresses: true, ports: [{port: 10009}]}",
      right: "kind: Service\nspec: {ports: [{port: 10009}]}",
    },
  },
  ROLLOUT007: {
    family: "rollout",
    severity: "warning",
    title: "standbys without a DNS name",
    reason:
      "A headless Service gives a pod its DNS name only while it is ready, unless it has publishNotReadyAddresses. A proxy that knows the nodes by these names cannot find the next leader until Kubernetes has noticed it.",
    advice: "Set publishNotReadyAddresses: true in the headless Service.",
    example: {
      wrong: "kind: Service\nspec: {clusterIP: None}",
      right: "kind: Service\nspec: {clusterIP: None, publishNotReadyAddresses: true}",
    },
  },
  ROLLOUT008: {
    family: "rollout",
    severity: "note",
    title: "tools that wait for all pods to be ready",
    reason:
      "kubectl rollout status, helm --wait and Argo CD wait until every pod is ready, and standbys never are. After progressDeadlineSeconds Kubernetes also reports that a Deployment makes no progress, and does nothing else.",
    advice:
      "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}, and wait for one ready pod: `kubectl wait --for=jsonpath='{.status.readyReplicas}'=1 statefulset/lnd`.",
    example: {
      wrong: "helm upgrade lnd ./chart --wait",
      right:
        "helm upgrade lnd ./chart\nkubectl wait --for=jsonpath='{.status.readyReplicas}'=1 statefulset/lnd",
    },
  },
} as const satisfies { readonly [id: string]: Rule };
