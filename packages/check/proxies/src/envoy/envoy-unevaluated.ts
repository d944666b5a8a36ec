import {
  itemsAt,
  memoize,
  nodeAt,
  textAt,
  type UnevaluatedDirective,
  type YamlEntry,
  type YamlNode,
} from "@leaderlab/check-model";
import { routesTo, tcpProxiesTo } from "./envoy-traffic.ts";

/** Matches the fields that choose a cluster by other means than a static route, and the filters of Envoy's v2 API. */
const dynamicFields = /^(?:lds_config|rds|scoped_routes|cluster_header|config)$/;

function listEntries(node: YamlNode | undefined): readonly YamlEntry[] {
  if (node === undefined || node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listEntries);
  return node.entries.flatMap((entry) => [entry, ...listEntries(entry.value)]);
}

/** Lists the dynamic routes, which may lead to a cluster that no static route refers to. */
export function findUnevaluated(
  cluster: YamlNode,
  root: YamlNode,
): readonly UnevaluatedDirective[] {
  const name = textAt(cluster, "name") ?? "";
  if (routesTo(name, root).length + tcpProxiesTo(name, root).length > 0) return [];
  return listDynamicFields(root);
}

const listDynamicFields = memoize((root: YamlNode) => {
  const remedy = "check a copy with a static route to the cluster";
  return [...itemsAt(root, "static_resources", "listeners"), nodeAt(root, "dynamic_resources")]
    .flatMap(listEntries)
    .filter(({ key }) => dynamicFields.test(key))
    .map(({ key, keyPosition }) => ({ name: key, position: keyPosition, remedy }));
});
