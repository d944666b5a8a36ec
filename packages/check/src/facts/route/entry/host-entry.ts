import type { DeclaredNode } from "../../../model/deployment/declared-node.ts";
import type { Deployment } from "../../../model/deployment/deployment.ts";
import { isIpAddress, isLoopback } from "../../../model/deployment/host.ts";
import { leadsToLeaderProxy, lndPools } from "../../../model/deployment/lnd-pools.ts";
import type { PooledServer, ProxiedPool } from "../../../model/deployment/proxied-pool.ts";
import type { LinkDefect, ResolvedLink } from "../../../model/route/resolved-route.ts";
import { breakLink, soundLink, unknownLink } from "../create-link.ts";
import { apis, isListenerKnown, listPeerAddresses, listSockets } from "./sockets.ts";

const text = "how clients reach them";

const isLocal = ({ host }: PooledServer) => isLoopback(host);

/**
 * Compares nodes on plain hosts with the proxies that are checked with them. The files do not say
 * which address is which host, so only ports, interfaces and the number of servers are compared.
 */
export function resolveHostEntry(
  nodes: readonly DeclaredNode[],
  proxies: readonly Deployment[],
): readonly ResolvedLink[] {
  const unknown = (advice: string) => [unknownLink("entry", text, advice, undefined)];
  if (proxies.length === 0)
    return unknown("Check one cluster at a time, together with the configuration of its proxy.");
  const assumption = "The files do not say which of the proxy's addresses is which host.";
  const entry = { ...soundLink("entry", text, undefined), assumption };
  const peerPorts = nodes.flatMap(listPeerAddresses).map(({ port }) => port);
  const pools = proxies
    .flatMap(({ pools: all = [] }) => lndPools(all))
    .filter((pool) => !pool.servers.every(({ port }) => peerPorts.includes(port)));
  const toNodes = pools.filter((pool) => !leadsToLeaderProxy(pool));
  // With a proxy on each node's host, the other pools may dial that proxy instead of lnd.
  const hasLocalHop = pools.some(({ servers }) => servers.some(isLocal));
  const direct = hasLocalHop ? [] : toNodes;
  const servers = direct.flatMap((pool) => pool.servers);
  const localServers = toNodes.flatMap((pool) => pool.servers).filter(isLocal);
  const isServed = ({ port }: PooledServer) =>
    nodes.some((node) => listSockets(node).some((socket) => (socket.port ?? port) === port));
  const stray = [...servers, ...localServers].find(
    (server) => server.port !== undefined && !isServed(server),
  );
  if (stray !== undefined)
    return unknown(
      `No node listens on port ${stray.port}, which the proxy dials: correct the port, or vouch for what forwards it.`,
    );
  const missed = findMissedNodes(direct, nodes.length);
  const closed = nodes.flatMap((node) => findClosedPort(node, servers) ?? []);
  const listen = soundLink("listen", "a port on localhost only", undefined);
  return [
    missed === undefined ? entry : breakLink({ ...entry, defects: [missed] }, missed.position),
    ...(closed[0] ? [breakLink({ ...listen, defects: closed }, closed[0].position)] : []),
  ];
}

/**
 * Reports a pool that lists fewer servers than the cluster has nodes. Servers on the same port in
 * other pools count too, since they may be backups.
 */
function findMissedNodes(pools: readonly ProxiedPool[], count: number): LinkDefect | undefined {
  const isOneHost = ({ host, takes = "first" }: PooledServer) =>
    takes === "first" || isIpAddress(host);
  const pool = pools.find(({ servers }) => {
    const isAlike = ({ port }: PooledServer) => servers.some((server) => server.port === port);
    const alike = pools.flatMap((other) => other.servers).filter(isAlike);
    const addresses = new Set(alike.map(({ host, port }) => `${host}:${port}`));
    return servers.length > 1 && alike.every(isOneHost) && addresses.size < count;
  });
  return (
    pool && {
      subject: pool.subject,
      message: `${pool.subject} does not name all ${count} nodes, so clients have no node while one of the others leads`,
      advice: "Add a server for each node.",
      position: pool.position,
    }
  );
}

/** Reports a port that a remote proxy dials but that the node binds only to loopback. */
function findClosedPort(
  node: DeclaredNode,
  servers: readonly PooledServer[],
): LinkDefect | undefined {
  const sockets = listSockets(node);
  const closed = sockets.find(
    ({ port }) =>
      servers.some((server) => server.port === port) &&
      sockets.every((socket) => socket.port !== port || socket.scope === "loopback"),
  );
  if (closed === undefined) return undefined;
  const { option } = apis[closed.api];
  if (!isListenerKnown(node, option, [closed])) return undefined;
  return {
    subject: node.subject,
    message: `the proxy dials port ${closed.port} of the host's address, but lnd serves ${closed.api} on localhost only`,
    advice: `Set ${option}=0.0.0.0:${closed.port}.`,
    position: (closed.entry ?? node.launch)?.position,
  };
}
