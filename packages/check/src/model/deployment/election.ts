import type { ElectionUse } from "./lnd-settings.ts";
import type {
  DisruptionBudget,
  KubernetesObjects,
  LabelExpression,
  Service,
  Workload,
} from "./workload.ts";

/** Returns whether a workload's nodes use leader election. */
export function detectWorkloadElection({ lnds }: Pick<Workload, "lnds">): ElectionUse {
  const elections = lnds.map(({ effective }) => effective?.election ?? "unknown");
  return (["yes", "unknown"] as const).find((item) => elections.includes(item)) ?? "no";
}

/** A Service or PodDisruptionBudget, which selects pods in its namespace by label. */
type PodSelector = Pick<Service, "selector" | "namespace"> & Pick<DisruptionBudget, "expressions">;

/**
 * Returns whether a Service or budget selects a workload's pods. A Service without a selector selects none, and a budget with an empty one selects all.
 */
export function selects(
  { selector, namespace, expressions }: PodSelector,
  workload: Pick<Workload, "labels" | "namespace">,
): boolean {
  const isSameNamespace =
    [namespace, undefined].includes(workload.namespace) || namespace === undefined;
  const hasLabel = ([key, value]: readonly [string, string]) => workload.labels.get(key) === value;
  const hasSelector = selector.size > 0 || expressions !== undefined;
  const matchesAll = (expressions ?? []).every((item) => matchesExpression(item, workload.labels));
  return isSameNamespace && hasSelector && [...selector].every(hasLabel) && matchesAll;
}

function matchesExpression(
  { key, operator, values }: LabelExpression,
  labels: Workload["labels"],
): boolean {
  const value = labels.get(key);
  const isFound = value !== undefined && (!operator.endsWith("In") || values.includes(value));
  return operator === "In" || operator === "Exists" ? isFound : !isFound;
}

/** Returns the Services that send clients to every ready pod of a workload. */
export function clientServices(
  workload: Workload,
  { services }: KubernetesObjects,
): readonly Service[] {
  const isProxied = ({ targets }: Service) =>
    targets.length > 0 && targets.every((port) => workload.proxyPorts.includes(port));
  return services.filter(
    (service) => !service.isHeadless && selects(service, workload) && !isProxied(service),
  );
}

/**
 * Returns whether something other than readiness routes traffic to the leader: a label that only
 * its pod has, or `leaderlab proxy`. Standbys should then be ready.
 */
export function routesToLeader(workload: Workload, objects: KubernetesObjects): boolean {
  if (clientServices(workload, objects).length > 0) return false;
  const { labels, proxyPorts } = workload;
  const selectsByExtraLabel = ({ selector, ...service }: Service) => {
    const templateSelector = new Map([...selector].filter(([key]) => labels.has(key)));
    return (
      templateSelector.size < selector.size &&
      selects({ ...service, selector: templateSelector }, workload)
    );
  };
  return (
    objects.hasLeaderProxy || proxyPorts.length > 0 || objects.services.some(selectsByExtraLabel)
  );
}
