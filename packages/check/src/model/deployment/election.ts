import { type ConfEntry, isElected } from "./lnd-settings.ts";
import type { KubernetesObjects, Service, Workload } from "./workload.ts";

/** Whether nodes elect a leader; `unknown` when their settings are not in the files. */
export type ElectionUse = "yes" | "no" | "unknown";

/** Flags that say where the settings are, and not what they are. */
const places = /^(configfile|lnddir|C|datadir|logdir|debuglevel)$/;

/** Whether an lnd with these settings takes part in an election. */
export function electionUseOf(entries: readonly ConfEntry[]): ElectionUse {
  if (isElected(entries)) return "yes";
  return entries.some(({ name }) => !places.test(name)) ? "no" : "unknown";
}

/**
 * Whether the nodes of a workload elect a leader, by the flags of their commands and the files that are mounted. A
 * single node that is configured, and not for an election, has none.
 */
export function electionOf(
  { lnds, mounts, replicas, isConfigured }: Workload,
  { settings }: Pick<KubernetesObjects, "settings">,
): ElectionUse {
  const flags = lnds.flatMap(({ entries }) => entries);
  const files = mounts.flatMap((name) => settings.get(name) ?? []);
  if (isElected([...files, ...flags])) return "yes";
  return files.length > 0 || (isConfigured && replicas <= 1) ? "no" : "unknown";
}

/** A Service or a budget: it selects pods of its namespace by their labels. */
type Selecting = Pick<Service, "selector" | "namespace">;

/** Whether a Service or a budget selects the pods of a workload; without a selector it selects none. */
export function selects(
  { selector, namespace }: Selecting,
  workload: Pick<Workload, "labels" | "namespace">,
): boolean {
  const isNear = [namespace, undefined].includes(workload.namespace) || namespace === undefined;
  const has = ([key, value]: readonly [string, string]) => workload.labels.get(key) === value;
  return isNear && selector.size > 0 && [...selector].every(has);
}

/** The Services that send clients to every pod of a workload that is ready. */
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
 * Whether something else than readiness picks the leader: a label that only its pod has, or `leaderlab proxy`. Standbys
 * should be ready then.
 */
export function hasLeaderPicked(workload: Workload, objects: KubernetesObjects): boolean {
  if (clientServices(workload, objects).length > 0) return false;
  const { labels, proxyPorts } = workload;
  const isPicked = ({ selector, ...service }: Service) => {
    const known = new Map([...selector].filter(([key]) => labels.has(key)));
    return known.size < selector.size && selects({ ...service, selector: known }, workload);
  };
  return objects.hasLeaderProxy || proxyPorts.length > 0 || objects.services.some(isPicked);
}
