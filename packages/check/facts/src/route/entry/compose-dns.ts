import { formatList, type Host, isIpAddress, isLoopback, memoize } from "@leaderlab/check-model";
import { listSockets } from "../../common/sockets.ts";
import { type Endpoint, type Lookup, listReplicas, stripKind, type Topology } from "./topology.ts";

/** Resolves an address as Docker's DNS and published ports do for a container of `from`. */
export function lookUpInCompose(
  address: string,
  port: number | undefined,
  from: Host,
  topology: Topology,
): Lookup {
  const normalized = address.toLowerCase().replace(/\.$/, "");
  const name = from.compose?.hostAliases.get(normalized) ?? normalized;
  const usesHostNetwork = from.compose?.networkMode === "host";
  if (/^host(?:-gateway|\.docker\.internal)$/.test(name) || (usesHostNetwork && isLoopback(name)))
    return lookUpHostPort(port, usesHostNetwork, topology);
  if (isLoopback(name)) return { endpoints: [{ host: from, ordinal: 0, port, isLoopback: true }] };
  const sourceNetworks = usesHostNetwork ? [] : [...(from.compose?.networks.keys() ?? [])];
  const findReplicas = (host: Host, networks: Iterable<string>) =>
    listReplicas(host).filter(({ ordinal }) =>
      [...networks].some((network) => hasName(host, ordinal, network, name)),
    );
  const candidates = findCandidates(name, topology.hosts);
  const replicas = candidates.flatMap((host) => findReplicas(host, sourceNetworks));
  if (replicas.length > 0) return { endpoints: replicas.map((replica) => ({ ...replica, port })) };
  const unreachable = candidates.find(
    (host) => findReplicas(host, host.compose?.networks.keys() ?? []).length > 0,
  );
  if (unreachable !== undefined) {
    const [network] = sourceNetworks;
    const [targetNetwork] = unreachable.compose?.networks.keys() ?? [];
    const isProxyIsolated = [...topology.nodes.keys()].every(
      ({ compose }) => !sourceNetworks.some((item) => compose?.networks.has(item)),
    );
    const [isolated, missingNetwork] = isProxyIsolated
      ? [from, targetNetwork]
      : [unreachable, network];
    const mistake = {
      message: `${from.name} shares no network with ${isProxyIsolated ? "the nodes" : unreachable.name}, so it cannot resolve ${isProxyIsolated ? "their names" : address}`,
      advice: usesHostNetwork
        ? `Remove network_mode from ${from.name}.`
        : `Add ${missingNetwork} to the networks of ${isolated.name}.`,
      position: isolated.position,
    };
    return { endpoints: [], mistake };
  }
  if (isIpAddress(name) || name.includes(".")) return { endpoints: [] };
  const mistake = {
    message: `no service, container or alias is called ${address}`,
    advice: `Name the nodes' services: ${formatList([...topology.nodes.keys()].map(stripKind))}.`,
  };
  return { endpoints: [], mistake };
}

const splitLabels = (name: string) => name.replace(/^tasks\./, "").split(".");
const getFirstLabel = (name: string) => splitLabels(name)[0] ?? "";

const indexByLabel = memoize((hosts: readonly Host[]) =>
  Map.groupBy(
    hosts.flatMap((host) => {
      const names = [...(host.compose?.networks.values() ?? [])].flat();
      return [...new Set(names.map(getFirstLabel))].map((label) => ({ label, host }));
    }),
    ({ label }) => label,
  ),
);

/** Narrows down the hosts that may answer to a name. Any of them may be `PROJECT-SERVICE-N`. */
function findCandidates(name: string, hosts: readonly Host[]): readonly Host[] {
  const label = getFirstLabel(name);
  if (/.[-_].+[-_]\d+$/.test(label)) return hosts;
  return (indexByLabel(hosts).get(label) ?? []).map(({ host }) => host);
}

/** Returns whether a replica answers to a name: an alias or `PROJECT-SERVICE-N`, optionally with `.NETWORK`. */
function hasName({ compose }: Host, ordinal: number, network: string, name: string): boolean {
  const names = compose?.networks.get(network);
  if (compose === undefined || names === undefined) return false;
  const [first = "", suffix] = splitLabels(name);
  if (names.includes(name)) return true;
  if (suffix !== undefined && !suffix.endsWith(network.toLowerCase())) return false;
  const service = compose.service.toLowerCase();
  return (
    names.includes(first) ||
    ["-", "_"].some((separator) =>
      first.endsWith(`${separator}${service}${separator}${ordinal + 1}`),
    )
  );
}

function lookUpHostPort(port: number | undefined, isLoopback: boolean, topology: Topology): Lookup {
  const endpoints = topology.hosts.flatMap((host): readonly Endpoint[] => {
    const mapping = host.compose?.ports.find(({ published }) => published === port);
    if (mapping !== undefined)
      return [{ host, ordinal: 0, port: mapping.port, portPosition: mapping.position }];
    const node = host.compose?.networkMode === "host" ? topology.nodes.get(host) : undefined;
    const isListening = node !== undefined && listSockets(node).some((item) => item.port === port);
    return isListening ? [{ host, ordinal: 0, port, isLoopback }] : [];
  });
  return { endpoints };
}
