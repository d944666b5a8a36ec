import {
  findEntry,
  itemsAt,
  memoize,
  nodeAt,
  textAt,
  toPlainValue,
  type YamlNode,
} from "@leaderlab/check-model";

interface FilterConfig {
  readonly config: YamlNode;
  readonly chain: YamlNode;
}

const listChains = (listener: YamlNode) => [
  ...itemsAt(listener, "filter_chains"),
  ...[nodeAt(listener, "default_filter_chain") ?? []].flat(),
];

/** Returns the filters whose `@type` ends with `type`. */
function filterConfigs(root: YamlNode, type: string): readonly FilterConfig[] {
  return itemsAt(root, "static_resources", "listeners")
    .flatMap(listChains)
    .flatMap((chain) =>
      itemsAt(chain, "filters").flatMap((filter) => {
        const config = nodeAt(filter, "typed_config");
        const matchesType = textAt(config, "@type")?.endsWith(type) === true;
        return config !== undefined && matchesType ? [{ config, chain }] : [];
      }),
    );
}

function listClusters(node: YamlNode | undefined): ReadonlySet<string | undefined> {
  const weighted = itemsAt(node, "weighted_clusters", "clusters");
  return new Set([textAt(node, "cluster"), ...weighted.map((item) => textAt(item, "name"))]);
}

const tcpFilters = (cluster: string, root: YamlNode) =>
  filterConfigs(root, ".TcpProxy").filter(({ config }) => listClusters(config).has(cluster));

export function tcpProxiesTo(cluster: string, root: YamlNode): readonly YamlNode[] {
  return tcpFilters(cluster, root).map(({ config }) => config);
}

/** Returns whether a listener terminates TLS before tcp_proxy forwards to the cluster. */
export function terminatesTls(cluster: string, root: YamlNode): boolean {
  return tcpFilters(cluster, root).some(({ chain }) => findEntry(chain, "transport_socket"));
}

/** A route to a cluster. */
export interface EnvoyRoute {
  /** Its `route` action. */
  readonly route: YamlNode;
  readonly match: unknown;
  /** Its http_connection_manager. */
  readonly manager: YamlNode;
  /** The route's entry, its virtual host and their route_config, each of which can edit headers. */
  readonly scopes: readonly [entry: YamlNode, host: YamlNode, config: YamlNode | undefined];
}

export function routesTo(cluster: string, root: YamlNode): readonly EnvoyRoute[] {
  return (
    indexRoutes(root)
      .get(cluster)
      ?.map(({ found }) => found) ?? []
  );
}

const indexRoutes = memoize((root: YamlNode) => {
  const routes = filterConfigs(root, ".HttpConnectionManager").flatMap(({ config: manager }) =>
    itemsAt(manager, "route_config", "virtual_hosts")
      .flatMap((host) => itemsAt(host, "routes").map((item) => ({ host, item })))
      .flatMap(({ host, item }) => {
        const scopes = [item, host, nodeAt(manager, "route_config")] as const;
        const route = nodeAt(item, "route");
        const match = nodeAt(item, "match");
        if (route === undefined) return [];
        const found: EnvoyRoute = { route, manager, scopes, match: match && toPlainValue(match) };
        return [...listClusters(route)].map((cluster) => ({ cluster, found }));
      }),
  );
  return Map.groupBy(routes, ({ cluster }) => cluster);
});
