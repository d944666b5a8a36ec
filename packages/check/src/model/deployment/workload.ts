import type { Edit, Position } from "../finding.ts";
import type { ConfEntry, LndSettings } from "./lnd-settings.ts";
import type { ProbeRole, ProbeTimings } from "./probe.ts";
import type { ReadProbe } from "./read-probe.ts";

/** A number of pods, or a share of all of them such as `25%`. */
export type PodCount = number | `${number}%`;

/** How a StatefulSet creates and replaces its pods; a DaemonSet does it like a parallel one. */
export interface StatefulSetControl {
  readonly kind: "StatefulSet" | "DaemonSet";
  /** `podManagementPolicy: Parallel`: no pod waits for another one. */
  readonly isParallel: boolean;
  readonly update: "RollingUpdate" | "OnDelete" | "Recreate";
  readonly partition: number;
  readonly maxUnavailable: PodCount;
}

/** How a Deployment replaces its pods. */
export interface DeploymentControl {
  readonly kind: "Deployment";
  readonly update: "RollingUpdate" | "Recreate";
  readonly maxSurge: PodCount;
  readonly maxUnavailable: PodCount;
}

/** Pods that nothing updates: a Pod, a ReplicaSet. */
export interface PlainControl {
  readonly kind: "plain";
}

/** A value that a fix writes into a file. */
export type FieldValue =
  | string
  | number
  | boolean
  | readonly FieldValue[]
  | { readonly [field: string]: FieldValue };

/** Fields that a fix writes. */
export type FieldValues = { readonly [field: string]: FieldValue };

/** An object of Kubernetes in a file. */
export interface KubernetesObject {
  /** `StatefulSet lnd`. */
  readonly name: string;
  /** Undefined: that of whoever applies the file. */
  readonly namespace?: string;
  readonly position: Position;
  /** Sets fields of its `spec`. */
  write(fields: FieldValues): readonly Edit[];
}

/** A probe that asks `leaderlab proxy` in the same pod. */
export interface ProxiedProbe {
  readonly role: Exclude<ProbeRole, "waiter">;
  readonly timings: ProbeTimings;
  /** Whether the proxy knows all nodes, and not only that of its pod. */
  readonly knowsAll: boolean;
}

/** A container of a pod with lnd. */
export interface PodContainer {
  /** Those that ask lnd. */
  readonly probes: readonly ReadProbe[];
  readonly proxied: readonly ProxiedProbe[];
}

/** A workload whose pods run lnd. */
export interface Workload extends KubernetesObject {
  readonly replicas: number;
  readonly control: StatefulSetControl | DeploymentControl | PlainControl;
  readonly minReadyMs: number;
  /** `terminationGracePeriodSeconds`. */
  readonly graceMs: number;
  /** The labels of its pods, by which Services and budgets find them. */
  readonly labels: ReadonlyMap<string, string>;
  /** `serviceName`, which gives the pods of a StatefulSet their DNS names. */
  readonly serviceName?: string;
  /** The container with lnd is the first one. */
  readonly containers: readonly PodContainer[];
  /** The settings in the commands of its lnds; one a pod, as a rule. */
  readonly lnds: readonly LndSettings[];
  /** The name of lnd's container in findings, and an edit that adds a readiness probe to it. */
  readonly container: { readonly name: string; readonly position: Position; readonly probe?: Edit };
  /** Whether the file shows how lnd is configured: by flags, or by a volume that has its folder. */
  readonly isConfigured: boolean;
  /** The ConfigMaps and Secrets that are mounted into the pods. */
  readonly mounts: readonly string[];
  /** Ports, by number and name, of a `leaderlab proxy` in the pods that knows all nodes. */
  readonly proxyPorts: readonly string[];
}

/** A Service. */
export interface Service extends KubernetesObject {
  readonly selector: ReadonlyMap<string, string>;
  /** It gives pods their names; nothing chooses among them. */
  readonly isHeadless: boolean;
  readonly publishesNotReady: boolean;
  /** The pods' ports that it leads to, by number or name. */
  readonly targets: readonly string[];
}

/** A PodDisruptionBudget. */
export interface DisruptionBudget extends KubernetesObject {
  readonly selector: ReadonlyMap<string, string>;
  readonly minAvailable?: PodCount;
  readonly maxUnavailable?: PodCount;
  /** `unhealthyPodEvictionPolicy: AlwaysAllow`. */
  readonly evictsUnready: boolean;
}

/** The objects of one or several manifests that belong together. */
export interface KubernetesObjects {
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: readonly DisruptionBudget[];
  /** lnd's settings in ConfigMaps and Secrets, by the name of the object. */
  readonly settings: ReadonlyMap<string, readonly ConfEntry[]>;
  /** Whether pods without lnd run `leaderlab proxy`. */
  readonly hasLeaderProxy: boolean;
}

/** How many pods a count stands for. */
export function podsOf(count: PodCount, total: number, round: "up" | "down"): number {
  if (typeof count === "number") return count;
  const share = (Number.parseFloat(count) * total) / 100;
  return round === "up" ? Math.ceil(share) : Math.floor(share);
}
