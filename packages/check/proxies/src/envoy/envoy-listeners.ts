import {
  itemsAt,
  nodeAt,
  numberAt,
  type ProxyListener,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";

/** Returns the static listeners, with the clusters that their filters and routes refer to. */
export function envoyListeners(root: YamlNode): readonly ProxyListener[] {
  const defined = itemsAt(root, "static_resources", "clusters").map((item) => textAt(item, "name"));
  const isComplete = defined.length > 0 && nodeAt(root, "dynamic_resources") === undefined;
  return itemsAt(root, "static_resources", "listeners").map((listener) => {
    const address = nodeAt(listener, "address", "socket_address");
    const port = numberAt(address, "port_value") ?? 0;
    const clusters = findClusterNames(listener);
    const dangling = clusters.find((name) => !defined.includes(name));
    return {
      name: textAt(listener, "name") ?? "",
      host: textAt(address, "address") ?? "",
      ...(port > 0 && { port }),
      position: (nodeAt(address, "port_value") ?? listener).position,
      pools: clusters.map((name) => `cluster ${name}`),
      ...(isComplete && dangling !== undefined && { undefinedPool: dangling }),
    };
  });
}

function findClusterNames(node: YamlNode): readonly string[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(findClusterNames);
  const weighted = itemsAt(node, "weighted_clusters", "clusters");
  return [
    ...[textAt(node, "cluster"), ...weighted.map((item) => textAt(item, "name"))].flatMap(
      (name) => name ?? [],
    ),
    ...node.entries.flatMap(({ value }) => findClusterNames(value)),
  ];
}
