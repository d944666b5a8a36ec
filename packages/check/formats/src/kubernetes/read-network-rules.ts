import {
  itemsAt,
  type LabelSelector,
  type NetworkPolicy,
  type NetworkRules,
  nodeAt,
  numberAt,
  type PolicyRule,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { textsAt } from "./read-pods.ts";

/** Reads the NetworkPolicies of a manifest, and the Namespaces that they may select. */
export function readNetworkRules(objects: readonly YamlNode[]): NetworkRules {
  const policies = objects.filter((root) => textAt(root, "kind")?.endsWith("NetworkPolicy"));
  const namespaces = objects
    .filter((root) => textAt(root, "kind") === "Namespace")
    .map((root) => [readName(root), textsAt(root, "metadata", "labels")] as const);
  return {
    policies: policies.filter(isStandard).map(readPolicy),
    namespaces: new Map(namespaces),
    otherPolicies: policies
      .filter((root) => !isStandard(root))
      .map((root) => ({
        name: `${textAt(root, "kind")} ${readName(root)}`,
        position: (nodeAt(root, "kind") ?? root).position,
      })),
  };
}

const isStandard = (root: YamlNode) => textAt(root, "apiVersion") === "networking.k8s.io/v1";

const readName = (root: YamlNode) => textAt(root, "metadata", "name") ?? "without a name";

const readTexts = (node: YamlNode | undefined, key: string) =>
  itemsAt(node, key).flatMap((item) => textAt(item) ?? []);

function readPolicy(root: YamlNode): NetworkPolicy {
  const spec = nodeAt(root, "spec");
  const ingress = itemsAt(spec, "ingress").map((rule) => readRule(rule, "from"));
  const egress = itemsAt(spec, "egress").map((rule) => readRule(rule, "to"));
  const explicitTypes = readTexts(spec, "policyTypes");
  const defaults = egress.length > 0 ? ["Ingress", "Egress"] : ["Ingress"];
  const types = explicitTypes.length > 0 ? explicitTypes : defaults;
  return {
    name: `NetworkPolicy ${readName(root)}`,
    namespace: textAt(root, "metadata", "namespace"),
    position: (nodeAt(spec, "podSelector") ?? root).position,
    pods: readSelector(nodeAt(spec, "podSelector")) ?? [],
    ingress: types.includes("Ingress") ? ingress : undefined,
    egress: types.includes("Egress") ? egress : undefined,
  };
}

function readRule(rule: YamlNode, peersKey: "from" | "to"): PolicyRule {
  return {
    peers: itemsAt(rule, peersKey).map((peer) => ({
      pods: readSelector(nodeAt(peer, "podSelector")),
      namespaces: readSelector(nodeAt(peer, "namespaceSelector")),
      namespacesAt: nodeAt(peer, "namespaceSelector")?.position,
      position: (nodeAt(peer, "podSelector", "matchLabels") ?? peer).position,
    })),
    ports: itemsAt(rule, "ports").map((item) => ({
      protocol: textAt(item, "protocol") ?? "TCP",
      port: textAt(item, "port"),
      endPort: numberAt(item, "endPort"),
      position: item.position,
    })),
  };
}

function readSelector(node: YamlNode | undefined): LabelSelector | undefined {
  if (node?.kind !== "map") return undefined;
  const labels = [...textsAt(node, "matchLabels")];
  const unknownFields = node.entries.filter(
    ({ key }) => !/^match(?:Labels|Expressions)$/.test(key),
  );
  return [
    ...labels.map(([key, value]) => ({ key, operator: "In", values: [value] })),
    ...itemsAt(node, "matchExpressions").map((item) => ({
      key: textAt(item, "key") ?? "",
      operator: textAt(item, "operator") ?? "",
      values: readTexts(item, "values"),
    })),
    ...unknownFields.map(({ key }) => ({ key, operator: "", values: [] })),
  ];
}
