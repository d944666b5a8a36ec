import { type ConfEntry, enablesElection } from "./lnd-settings.ts";
import type { KubernetesObjects, Service, Workload } from "./workload.ts";

/**
 * Whether nodes use leader election. `unknown` means that their configuration is not in the files.
 */
export type ElectionUse = "yes" | "no" | "unknown";

/** Flags that reveal nothing about the rest of the configuration. */
const uninformativeFlags = /^(configfile|lnddir|C|datadir|logdir|debuglevel)$/;

/** Returns whether an lnd with these options uses leader election. */
export function detectElection(entries: readonly ConfEntry[]): ElectionUse {
  if (enablesElection(entries)) return "yes";
  return entries.some(({ name }) => !uninformativeFlags.test(name)) ? "no" : "unknown";
}

/**
 * Returns whether a workload's nodes use leader election, judging by their flags and mounted files.
 * A single node whose configuration is visible and does not enable it has none.
 */
export function detectWorkloadElection(
  { lnds, mounts, replicas, isConfigured }: Workload,
  { settings }: Pick<KubernetesObjects, "settings">,
): ElectionUse {
  const flags = lnds.flatMap(({ entries }) => entries);
  const files = mounts.flatMap((name) => settings.get(name) ?? []);
  if (enablesElection([...files, ...flags])) return "yes";
  return files.length > 0 || (isConfigured && replicas <= 1) ? "no" : "unknown";
}

/** A Service or PodDisruptionBudget, which selects pods in its namespace by label. */
type PodSelector = Pick<Service, "selector" | "namespace">;

/**
 * Returns whether a Service or budget selects a workload's pods. An empty selector selects none.
 */
export function selects(
  { selector, namespace }: PodSelector,
  workload: Pick<Workload, "labels" | "namespace">,
): boolean {
  const isSameNamespace =
    [namespace, undefined].includes(workload.namespace) || namespace === undefined;
  const hasLabel = ([key, value]: readonly [string, string]) => workload.labels.get(key) === value;
  return isSameNamespace && selector.size > 0 && [...selector].every(hasLabel);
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
