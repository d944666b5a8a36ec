import type { ElectionStatus } from "./lnd-settings.ts";
import type {
  DisruptionBudget,
  KubernetesObjects,
  LabelExpression,
  Service,
  Workload,
} from "./workload.ts";

/** Returns whether a workload's nodes use leader election. */
export function detectWorkloadElection({ lndNodes }: Pick<Workload, "lndNodes">): ElectionStatus {
  const elections = lndNodes.map(({ effective }) => effective?.election ?? "unknown");
  return (["yes", "unknown"] as const).find((item) => elections.includes(item)) ?? "no";
}

/** A Service or PodDisruptionBudget, which selects pods in its namespace by label. */
type PodSelector = Pick<Service, "selector" | "namespace"> & Pick<DisruptionBudget, "expressions">;

/**
 * Returns whether a Service or budget selects a workload's pods. An empty selector selects nothing
 * in a Service, but everything in a budget.
 */
export function selectsWorkload(
  { selector, namespace, expressions }: PodSelector,
  workload: Pick<Workload, "labels" | "namespace">,
): boolean {
  const isSameNamespace =
    namespace === undefined || workload.namespace === undefined || namespace === workload.namespace;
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
  const isProxied = ({ ports }: Service) =>
    ports.length > 0 && ports.every(({ target }) => workload.proxyPorts.includes(target));
  return services.filter(
    (service) => !service.isHeadless && selectsWorkload(service, workload) && !isProxied(service),
  );
}
