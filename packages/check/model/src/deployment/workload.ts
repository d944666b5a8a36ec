import type { Edit, Notice, Position } from "../findings/finding.ts";
import type { DeclaredNode } from "./declared-node.ts";
import type { ConfEntry } from "./lnd-settings.ts";
import type { ParsedProbe } from "./parsed-probe.ts";
import type { ProbeRole, ProbeTimings } from "./probe.ts";

/** A number of pods, or a percentage such as `25%`. */
export type PodCount = number | `${number}%`;

/** How a StatefulSet creates and replaces its pods. A DaemonSet is modelled as a parallel one. */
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

/** Pods without rolling updates: a bare Pod or a ReplicaSet. */
export interface PlainControl {
  readonly kind: "plain";
}

/** A value that a fix writes into a file. */
export type FieldValue =
  string | number | boolean | readonly FieldValue[] | { readonly [field: string]: FieldValue };

/** Fields that a fix writes. */
export type FieldValues = { readonly [field: string]: FieldValue };

/** A Kubernetes object in a manifest. */
export interface KubernetesObject {
  /** Its kind and name, such as `StatefulSet lnd`. */
  readonly name: string;
  /** Undefined if it is chosen when the manifest is applied. */
  readonly namespace?: string;
  readonly position: Position;
  write(fields: FieldValues): readonly Edit[];
}

/** A probe that queries a `leaderlab proxy` sidecar. */
export interface ProxiedProbe {
  readonly role: Exclude<ProbeRole, "waiter">;
  readonly timings: ProbeTimings;
  /** Whether the proxy has all nodes as backends, rather than only the one in its pod. */
  readonly reachesAllNodes: boolean;
}

/** A container in a pod that runs lnd. */
export interface PodContainer {
  readonly probes: readonly ParsedProbe[];
  readonly proxied: readonly ProxiedProbe[];
}

/** A workload whose pods run lnd. */
export interface Workload extends KubernetesObject {
  readonly replicas: number;
  readonly control: StatefulSetControl | DeploymentControl | PlainControl;
  readonly minReadyMs: number;
  /** `terminationGracePeriodSeconds`. */
  readonly graceMs: number;
  readonly labels: ReadonlyMap<string, string>;
  /** `serviceName`, which gives the pods of a StatefulSet their DNS names. */
  readonly serviceName?: string;
  /** lnd's container comes first. */
  readonly containers: readonly PodContainer[];
  readonly lndNodes: readonly DeclaredNode[];
  /** The commands and probes that must pass before the kubelet starts lnd. */
  readonly startupBlockers?: readonly ParsedProbe[];
  readonly container: {
    readonly name: string;
    readonly position: Position;
    addProbe(script: string): readonly Edit[];
  };
  readonly mounts: readonly string[];
  /** The ports, by number and name, of a `leaderlab proxy` sidecar that has all nodes as backends. */
  readonly proxyPorts: readonly string[];
  /** Its fields that can add delays which the simulation leaves out. */
  readonly unmodelled?: readonly Notice[];
}

export interface ServicePort {
  readonly name: string | undefined;
  readonly port: number;
  /** The port of the pods, by number or name. */
  readonly target: string;
  /** The position of `targetPort`, or of `port` if that is the target too. */
  readonly position: Position;
}

export interface Service extends KubernetesObject {
  readonly selector: ReadonlyMap<string, string>;
  readonly isHeadless: boolean;
  readonly publishesNotReady: boolean;
  readonly selectorPosition: Position;
  /** Whether it is a LoadBalancer or a NodePort, which clients outside the cluster reach under other names. */
  readonly isExternal: boolean;
  readonly ports: readonly ServicePort[];
  /** Its fields that change where clients are sent, and that the simulation leaves out. */
  readonly unmodelled?: readonly Notice[];
}

/** An entry of a label selector's `matchExpressions`. */
export interface LabelExpression {
  readonly key: string;
  readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
  readonly values: readonly string[];
}

export interface DisruptionBudget extends KubernetesObject {
  readonly selector: ReadonlyMap<string, string>;
  /** Undefined if the budget has no selector at all. */
  readonly expressions?: readonly LabelExpression[];
  readonly minAvailable?: PodCount;
  readonly maxUnavailable?: PodCount;
  /** `unhealthyPodEvictionPolicy: AlwaysAllow`. */
  readonly evictsUnready: boolean;
}

/** The objects of one or more manifests that belong together. */
export interface KubernetesObjects {
  readonly workloads: readonly Workload[];
  readonly services: readonly Service[];
  readonly budgets: readonly DisruptionBudget[];
  readonly settings: ReadonlyMap<string, readonly ConfEntry[]>;
}

/** Resolves a count or percentage to a number of pods. */
export function resolvePodCount(count: PodCount, total: number, round: "up" | "down"): number {
  if (typeof count === "number") return count;
  const share = (Number.parseFloat(count) * total) / 100;
  return round === "up" ? Math.ceil(share) : Math.floor(share);
}

/** The objects of a deployment that is not on Kubernetes. */
export const noObjects: KubernetesObjects = {
  workloads: [],
  services: [],
  budgets: [],
  settings: new Map(),
};
