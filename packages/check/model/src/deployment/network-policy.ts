import type { Position } from "../findings/finding.ts";

/** One condition of a label selector. An entry of `matchLabels` is an `In` with one value. */
interface LabelRequirement {
  readonly key: string;
  /** `In`, `NotIn`, `Exists` or `DoesNotExist`. Anything else cannot be evaluated. */
  readonly operator: string;
  readonly values: readonly string[];
}

/** Matches the objects that meet all of its requirements, so an empty one matches everything. */
export type LabelSelector = readonly LabelRequirement[];

/** An item of `from` or `to`. One without selectors is an `ipBlock`. */
export interface PolicyPeer {
  readonly pods: LabelSelector | undefined;
  /** Undefined for the policy's own namespace. */
  readonly namespaces: LabelSelector | undefined;
  readonly namespacesAt: Position | undefined;
  readonly position: Position;
}

export interface PolicyPort {
  readonly protocol: string;
  /** A number, or the name of a port of the destination. Undefined for every port. */
  readonly port: string | undefined;
  readonly endPort: number | undefined;
  readonly position: Position;
}

/** An ingress or egress rule. An empty list of peers or ports does not restrict them. */
export interface PolicyRule {
  readonly peers: readonly PolicyPeer[];
  readonly ports: readonly PolicyPort[];
}

/** A Kubernetes NetworkPolicy. */
export interface NetworkPolicy {
  /** The policy's kind and name, such as `NetworkPolicy etcd`. */
  readonly name: string;
  readonly namespace: string | undefined;
  readonly position: Position;
  readonly pods: LabelSelector;
  /** Undefined if the policy does not apply to this direction. */
  readonly ingress: readonly PolicyRule[] | undefined;
  readonly egress: readonly PolicyRule[] | undefined;
}

/** The objects that decide which pods may connect to each other. */
export interface NetworkRules {
  readonly policies: readonly NetworkPolicy[];
  readonly namespaces: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** The policies of other APIs, such as Cilium's or Calico's, which may allow or block more. */
  readonly otherPolicies: readonly Pick<NetworkPolicy, "name" | "position">[];
}

/** Merges the rules of several files. */
export function joinNetworkRules(all: readonly NetworkRules[]): NetworkRules {
  return {
    policies: all.flatMap(({ policies }) => policies),
    namespaces: new Map(all.flatMap(({ namespaces }) => [...namespaces])),
    otherPolicies: all.flatMap(({ otherPolicies }) => otherPolicies),
  };
}
