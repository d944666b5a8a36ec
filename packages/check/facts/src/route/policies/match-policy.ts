import type {
  LabelSelector,
  NetworkPolicy,
  NetworkRules,
  PolicyPeer,
  PolicyPort,
  Position,
} from "@leaderlab/check-model";
import { mayShareNamespace } from "../entry/select-pods.ts";

/** The pods of a workload, as a NetworkPolicy sees them. */
export interface Pod {
  /** The workload's kind and name, such as `StatefulSet lnd`. */
  readonly name: string;
  readonly namespace: string | undefined;
  /** Undefined, like `namedPorts`, if the pods are not in the checked files. */
  readonly labels?: ReadonlyMap<string, string> | undefined;
  readonly namedPorts?: ReadonlyMap<string, number>;
  /** Whether they use `hostNetwork`, for which Kubernetes leaves the effect of a policy undefined. */
  readonly isOnHostNetwork?: boolean;
  /**
   * Set only for a server outside the files, whose labels and address are unknown. True assumes that
   * every peer in a rule matches it, and false that none does.
   */
  readonly matchesPeers?: boolean;
}

export interface Connection {
  /** Undefined for clients, which may be anywhere. */
  readonly from: Pod | undefined;
  readonly to: Pod;
  /** The port of the pod, not that of its Service. Undefined if the files do not say. */
  readonly port: number | undefined;
  readonly protocol: "TCP" | "UDP";
}

/** Returns a label's value: undefined if the label is absent, and null if its value is unknown. */
type GetLabel = (key: string) => string | undefined | null;

/** Evaluates a label selector. Returns undefined if the result depends on a label that the files do not determine. */
function matchSelector(selector: LabelSelector, getLabel: GetLabel): boolean | undefined {
  const results = selector.map(({ key, operator, values }) => {
    const value = getLabel(key);
    if (value === null) return undefined;
    const isListed = value !== undefined && values.includes(value);
    if (operator === "In" || operator === "NotIn") return isListed === (operator === "In");
    if (operator === "Exists") return value !== undefined;
    return operator === "DoesNotExist" ? value === undefined : undefined;
  });
  if (results.includes(false)) return false;
  return results.includes(undefined) ? undefined : true;
}

/** The labels that controllers and service meshes add to a running pod. */
const runtimeLabel =
  /^(?:statefulset|apps|topology)\.kubernetes\.io\/|-hash$|istio\.io\/|linkerd\.io\//i;

function matchPod(selector: LabelSelector, { labels }: Pod): boolean | undefined {
  // A leader labeler may also overwrite a label of the pod template, such as `role: standby`.
  const marksLeader = (key: string) =>
    /leader|active/i.test(key) ||
    selector.some(
      (item) => item.key === key && item.values.some((value) => /^(?:leader|active)$/i.test(value)),
    );
  return matchSelector(selector, (key) => {
    if (labels === undefined || marksLeader(key)) return null;
    return labels.get(key) ?? (runtimeLabel.test(key) ? null : undefined);
  });
}

/** Returns whether a policy applies to a pod, or undefined if the files do not decide it. */
export function selectsPod(policy: NetworkPolicy, pod: Pod): boolean | undefined {
  if (!mayShareNamespace(policy.namespace, pod.namespace)) return false;
  const result = matchPod(policy.pods, pod);
  // If only one of them has a namespace, the policy is certain to apply only if it selects by label
  // value.
  const isRelated =
    policy.namespace === pod.namespace || policy.pods.some(({ operator }) => operator === "In");
  return result === true && !isRelated ? undefined : result;
}

const isIpBlock = ({ pods, namespaces }: PolicyPeer) =>
  pods === undefined && namespaces === undefined;

const nameLabel = "kubernetes.io/metadata.name";

/** A field of a peer that matches a pod or not, depending on something outside the files. */
export interface PeerDoubt {
  readonly field: "ipBlock" | "namespaceSelector";
  readonly position: Position;
}

/** Returns why the files cannot show that a peer, which may match a pod of the cluster, does. */
export function findPeerDoubt(
  peer: PolicyPeer,
  pod: Pod | undefined,
  { namespaces }: NetworkRules,
): PeerDoubt | undefined {
  if (pod === undefined || pod.matchesPeers !== undefined) return undefined;
  if (isIpBlock(peer)) return { field: "ipBlock", position: peer.position };
  const isRead = pod.namespace !== undefined && namespaces.has(pod.namespace);
  return !isRead && peer.namespaces?.some(({ key }) => key !== nameLabel)
    ? { field: "namespaceSelector", position: peer.namespacesAt ?? peer.position }
    : undefined;
}

/** Returns false only if the files prove that a peer of a policy in `namespace` excludes a pod. */
export function mayMatchPeer(
  peer: PolicyPeer,
  pod: Pod | undefined,
  namespace: string | undefined,
  rules: NetworkRules,
): boolean {
  if (pod === undefined) return true;
  if (pod.matchesPeers !== undefined) return pod.matchesPeers;
  if (isIpBlock(peer)) return true;
  if (matchPod(peer.pods ?? [], pod) === false) return false;
  if (peer.namespaces === undefined)
    return pod.labels === undefined
      ? namespace === pod.namespace
      : mayShareNamespace(namespace, pod.namespace);
  const labels = pod.namespace === undefined ? undefined : rules.namespaces.get(pod.namespace);
  const getLabel: GetLabel = (key) => {
    // Helm renders `default` for a release whose namespace is not given.
    if (key === nameLabel) return pod.namespace === "default" ? null : (pod.namespace ?? null);
    return labels === undefined ? null : labels.get(key);
  };
  return matchSelector(peer.namespaces, getLabel) !== false;
}

/** The tunnel ports of Istio's ambient mode and of Linkerd. Allowing one may allow any port. */
const meshPorts = [15008, 4143];

/** Returns false only if the files prove that an item of `ports` excludes a connection. */
export function mayMatchPort(item: PolicyPort, { to, port, protocol }: Connection): boolean {
  if (item.protocol !== protocol) return false;
  if (item.port === undefined || port === undefined) return true;
  // A value such as `${PORT}` is substituted before the policy is applied, and may be any port.
  if (/[^\w-]/.test(item.port)) return true;
  if (!/^\d+$/.test(item.port))
    return to.namedPorts === undefined || to.namedPorts.get(item.port) === port;
  const first = Number(item.port);
  return meshPorts.includes(first) || (first <= port && port <= (item.endPort ?? first));
}
