import {
  itemsAt,
  nodeAt,
  textAt,
  type UnevaluatedDirective,
  type YamlEntry,
  type YamlNode,
} from "@leaderlab/check-model";

/** Matches the types of the filters and plugins that run a user's code. */
const scriptTypes = /\.(lua|wasm|golang|ext_proc|dynamic_modules)\./;
/** Matches the fields of a cluster that replace its endpoints, its balancer or its health checks. */
const clusterFields =
  /^(?:eds_cluster_config|load_balancing_policy|override_host_status|disable_active_health_check)$/;
/** Matches the fields whose routes or clusters are only known at run time. */
const dynamicFields = /^(?:lds_config|rds|scoped_routes|cluster_header)$/;

function listEntries(node: YamlNode | undefined): readonly YamlEntry[] {
  if (node === undefined || node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listEntries);
  return node.entries.flatMap((entry) => [entry, ...listEntries(entry.value)]);
}

const locate = ({ key, keyPosition }: YamlEntry) => ({ name: key, position: keyPosition });

/** Lists the fields that can change a cluster's routing or health, and that the rules do not evaluate. */
export function findUnevaluated(
  cluster: YamlNode,
  root: YamlNode,
): readonly UnevaluatedDirective[] {
  const name = textAt(cluster, "name");
  const listeners = itemsAt(root, "static_resources", "listeners").map(listEntries);
  const refersToCluster = ({ key, value }: YamlEntry) =>
    key === "cluster"
      ? textAt(value) === name
      : key === "clusters" && itemsAt(value).some((item) => textAt(item, "name") === name);
  const listenerFields = listeners.filter((entries) => entries.some(refersToCluster)).flat();
  const fields = listEntries(cluster);
  const scripts = [...listenerFields, ...fields].flatMap(({ key, value }) => {
    const type = key === "@type" ? scriptTypes.exec(textAt(value) ?? "")?.[1] : undefined;
    return type === undefined ? [] : [{ name: `${type} extension`, position: value.position }];
  });
  const isSet = ({ key, value }: YamlEntry) => clusterFields.test(key) && textAt(value) !== "false";
  const checkAddresses = fields
    .flatMap(({ key, value }) => (key === "health_check_config" ? listEntries(value) : []))
    .filter(({ key, value }) => key === "address" && value.kind === "map");
  // If no listener in the file refers to the cluster, a dynamic route may lead to it.
  const dynamic =
    listenerFields.length > 0
      ? []
      : [...listeners.flat(), ...listEntries(nodeAt(root, "dynamic_resources"))];
  const remedy = "check a copy with a static route to the cluster";
  return [
    ...scripts,
    ...[...fields.filter(isSet), ...checkAddresses].map(locate),
    ...dynamic
      .filter(({ key }) => dynamicFields.test(key))
      .map((entry) => ({ ...locate(entry), remedy })),
  ];
}
