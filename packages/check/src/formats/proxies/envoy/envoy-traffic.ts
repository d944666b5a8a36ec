import {
  findEntry,
  itemsAt,
  nodeAt,
  textAt,
  toPlainValue,
  type YamlNode,
} from "../../../model/files/yaml-node.ts";

/** A network filter's typed_config, and the filter chain that contains it. */
interface FilterConfig {
  readonly config: YamlNode;
  readonly chain: YamlNode;
}

/** The filters of one type, by the end of the type's name. */
function filterConfigs(root: YamlNode, type: string): readonly FilterConfig[] {
  return itemsAt(root, "static_resources", "listeners")
    .flatMap((listener) => itemsAt(listener, "filter_chains"))
    .flatMap((chain) =>
      itemsAt(chain, "filters").flatMap((filter) => {
        const config = nodeAt(filter, "typed_config");
        const is = textAt(config, "@type")?.endsWith(type) === true;
        return config !== undefined && is ? [{ config, chain }] : [];
      }),
    );
}

/** Whether a filter or a route leads to a cluster. */
function leadsTo(cluster: string, node: YamlNode | undefined): boolean {
  const weighted = itemsAt(node, "weighted_clusters", "clusters");
  return (
    textAt(node, "cluster") === cluster || weighted.some((one) => textAt(one, "name") === cluster)
  );
}

const tcpFilters = (cluster: string, root: YamlNode) =>
  filterConfigs(root, ".TcpProxy").filter(({ config }) => leadsTo(cluster, config));

/** The tcp_proxy filters that use a cluster. */
export function tcpProxiesTo(cluster: string, root: YamlNode): readonly YamlNode[] {
  return tcpFilters(cluster, root).map(({ config }) => config);
}

/** Whether a listener ends its clients' TLS before tcp_proxy sends their bytes to a cluster. */
export function opensTls(cluster: string, root: YamlNode): boolean {
  return tcpFilters(cluster, root).some(({ chain }) => findEntry(chain, "transport_socket"));
}

/** The route actions that use a cluster, each with what it matches and its http_connection_manager. */
export function routesTo(
  cluster: string,
  root: YamlNode,
): readonly { readonly route: YamlNode; readonly manager: YamlNode; readonly match: unknown }[] {
  return filterConfigs(root, ".HttpConnectionManager").flatMap(({ config: manager }) =>
    itemsAt(manager, "route_config", "virtual_hosts")
      .flatMap((host) => itemsAt(host, "routes"))
      .flatMap((one) => {
        const route = nodeAt(one, "route");
        const match = nodeAt(one, "match");
        return route !== undefined && leadsTo(cluster, route)
          ? [{ route, manager, match: match && toPlainValue(match) }]
          : [];
      }),
  );
}
